package io.entrain.cli;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.TypeConversionException;

/**
 * Detects file names that the JVM cannot represent. It converts names with the character set of the locale and replaces all other
 * characters, so a command would use the wrong file or directory.
 */
final class FileNames {
  private static final Path WORKING_DIRECTORY = Path.of("/proc/self/cwd");
  private static final boolean WINDOWS = File.separatorChar == '\\';
  private static final String REPLACEMENT = "\uFFFD";

  private FileNames() {}

  /** Describes the first argument, or else the working directory, that the JVM could not read; empty if there is none. */
  static Optional<String> problem(String... args) {
    return Stream.concat(Stream.of(args).filter(FileNames::isDamaged), unreadableWorkingDirectory().stream())
        .findFirst()
        .map(FileNames::notInCharacterSet);
  }

  /** Converts an argument, with an explanation in place of the name of an exception. */
  static Path parse(String argument) {
    try {
      return Path.of(argument);
    } catch (InvalidPathException e) {
      throw new TypeConversionException(refusal(e));
    }
  }

  /** Explains why a string is not a valid file name. */
  static String refusal(InvalidPathException e) {
    String name = e.getInput();
    if (WINDOWS && name.contains("?")) {
      return "'%s': is not a valid file name. Java on Windows reads letters outside of the code page %s as '?'; "
          .formatted(name, characterSet())
          + "use the command 'entrain' that pip installs, which passes all letters, or rename the file";
    }
    return WINDOWS || characterSet().newEncoder().canEncode(name)
        ? "'%s': is not a valid file name: %s".formatted(name, e.getReason())
        : notInCharacterSet(name);
  }

  /** Whether characters were replaced. A name may also contain the replacement character itself; then the file exists. */
  private static boolean isDamaged(String argument) {
    return argument.contains(REPLACEMENT) && !(characterSet().newEncoder().canEncode(argument) && Files.exists(Path.of(argument)));
  }

  /** Empty on systems other than Linux, which have no such file. */
  private static Optional<String> unreadableWorkingDirectory() {
    try {
      Path directory = Files.readSymbolicLink(WORKING_DIRECTORY);
      String name = directory.toString();
      boolean readable = characterSet().newEncoder().canEncode(name) && Path.of(name).equals(directory);
      return readable ? Optional.empty() : Optional.of(name);
    } catch (IOException | UnsupportedOperationException _) {
      return Optional.empty();
    }
  }

  private static String notInCharacterSet(String name) {
    return "'%s': this name has letters that are not in the character set of the locale, %s; ".formatted(name, characterSet())
        + "set LC_ALL to the locale in which the file was named ('locale -a' lists locales; most end with UTF-8), or rename it";
  }

  private static Charset characterSet() {
    return Charset.forName(System.getProperty("sun.jnu.encoding"));
  }
}

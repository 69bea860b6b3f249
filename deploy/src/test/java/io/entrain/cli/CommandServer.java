package io.entrain.cli;

import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Scanner;
import java.util.stream.Stream;

/**
 * Runs commands of {@code entrain} one after the other in one JVM, which loads and compiles the program only once. The scripts
 * {@code small-entrain} and {@code shared-entrain} of the test resources are its clients.
 *
 * <p>A request on standard input is "=" with the value of ENTRAIN_ADDRESS, the number of arguments, and the arguments, each followed by a
 * zero byte. The answer on standard output is all that the command printed, a zero byte, and a line with the exit code. With the
 * argument {@code --separate-errors}, the standard error of the command and another zero byte come before that line.
 */
public final class CommandServer {
  private CommandServer() {}

  public static void main(String[] args) {
    Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
    PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    Scanner requests = new Scanner(System.in, StandardCharsets.UTF_8).useDelimiter("\0");
    boolean separateErrors = List.of(args).contains("--separate-errors");
    while (requests.hasNext()) {
      String address = requests.next().substring("=".length());
      int count = Integer.parseInt(requests.next());
      String[] words = Stream.generate(requests::next).limit(count).toArray(String[]::new);
      ByteArrayOutputStream errors = new ByteArrayOutputStream();
      PrintStream err = separateErrors ? new PrintStream(errors, true, StandardCharsets.UTF_8) : out;
      int code = Main.run(words, address.isEmpty() ? Map.of() : Map.of("ENTRAIN_ADDRESS", address), out, err);
      out.println((separateErrors ? "\0" + errors.toString(StandardCharsets.UTF_8) : "") + "\0" + code);
    }
    System.exit(0);
  }
}

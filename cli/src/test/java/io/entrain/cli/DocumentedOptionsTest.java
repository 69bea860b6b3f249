package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Checks the options that the documents name, in text and in examples. */
class DocumentedOptionsTest {
  private static final Map<String, CommandLine> COMMANDS = EntrainCommand.line(Map.of()).getSubcommands();
  /** Code in text; options of other programs do not begin with a hyphen there. */
  private static final Pattern CODE = Pattern.compile("`(--[^`]+)`");
  private static final Pattern COMMAND =
      Pattern.compile("(?:entrain |`)(" + String.join("|", COMMANDS.keySet()) + ")(?=[ `\\n])([^`\\n#|]*)");
  private static final Pattern OPTION = Pattern.compile("(?<=^|\\s)--?[a-z][a-z_-]*");

  private static Set<String> options(String text) {
    Set<String> options = new TreeSet<>();
    Matcher option = OPTION.matcher(text);
    while (option.find()) {
      options.add(option.group());
    }
    return options;
  }

  static List<Path> documents() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("../docs"))) {
      Stream<Path> pages = files.filter(file -> file.toString().endsWith(".md"));
      return Stream.concat(Stream.of(Path.of("../README.md"), Path.of("../deploy/README.md")), pages).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("documents")
  void shouldNameOnlyExistingOptions(Path document) throws IOException {
    String text = Files.readString(document);
    Set<String> all =
        COMMANDS.values().stream().flatMap(command -> CommandRun.flags(command).stream()).collect(Collectors.toSet());
    CODE.matcher(text).results().forEach(
        code -> assertThat(options(code.group(1)))
            .map(option -> OriginalUsage.withOwnOptions(new String[] {"train", option})[1])
            .as(code.group())
            .isSubsetOf(all));
    COMMAND.matcher(text).results().forEach(
        command -> assertThat(options(command.group(2)))
            .as(command.group())
            .isSubsetOf(CommandRun.flags(COMMANDS.get(command.group(1)))));
  }
}

package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "README.md", "deploy/README.md", "docs/analysis.md", "docs/cluster.md", "docs/connectomes.md", "docs/control-api.md",
        "docs/export.md", "docs/files.md", "docs/gpus.md", "docs/model.md", "docs/perturbations.md", "docs/recordings.md",
        "docs/sinusoids.md", "docs/sizes.md", "docs/sweeps.md", "docs/trainspikingnet.md", "docs/troubleshooting.md", "docs/tutorial.md"
      })
  void shouldNameOnlyExistingOptions(String document) throws IOException {
    String text = Files.readString(Path.of("..").resolve(document));
    Set<String> all =
        COMMANDS.values().stream().flatMap(command -> command.getCommandSpec().optionsMap().keySet().stream()).collect(Collectors.toSet());
    CODE.matcher(text).results().forEach(
        code -> assertThat(options(code.group(1)))
            .map(option -> OriginalUsage.withOwnOptions(new String[] {"train", option})[1])
            .as(code.group())
            .isSubsetOf(all));
    COMMAND.matcher(text).results().forEach(
        command -> assertThat(options(command.group(2)))
            .as(command.group())
            .isSubsetOf(COMMANDS.get(command.group(1)).getCommandSpec().optionsMap().keySet()));
  }
}

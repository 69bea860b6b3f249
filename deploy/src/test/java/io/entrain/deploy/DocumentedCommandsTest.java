package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that no command of the documents escapes {@link DocumentedCommandsIT}. */
class DocumentedCommandsTest {
  private static final Path SOURCES = Path.of("..");
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^(\\$ |\\./entrain |entrain |curl |deploy/\\S+\\.sh |mvn |\\./mvnw |tar |docker |podman )");

  @Test
  void shouldMarkAllBlocksWithCommands() throws IOException {
    for (Path document : documents()) {
      for (MarkdownCode block : MarkdownCode.in(document)) {
        if (block.language().isEmpty()) {
          assertThat(block.text()).as(document + ": mark commands with sh or console").doesNotContainPattern(COMMAND);
        }
      }
    }
  }

  @Test
  void shouldHaveCommandsOnlyInDocumentsThatAreTested() throws IOException {
    Set<String> tested =
        Set.of(
            "README.md", "two-areas.md", "cluster.md", "control-api.md", "plugins.md", "sizes.md", "recordings.md", "connectomes.md",
            "analysis.md", "export.md", "sweeps.md", "perturbations.md", "sinusoids.md", "install.md", "fitting.md",
            "cross-validation.md", "operating.md");
    for (Path document : documents()) {
      if (!tested.contains(document.getFileName().toString())) {
        assertThat(MarkdownCode.in(document)).as("%s", document).allMatch(block -> block.commands().isEmpty());
      }
    }
  }

  @Test
  void shouldListOnlyExistingCommandsAsNotRun() throws IOException {
    List<String> commands = new ArrayList<>();
    for (Path document : documents()) {
      MarkdownCode.in(document).forEach(block -> commands.addAll(block.commands().lines().toList()));
    }
    assertThat(DocumentedCommandsIT.NOT_RUN.keySet())
        .allMatch(beginning -> commands.stream().anyMatch(command -> command.startsWith(beginning)));
  }

  @Test
  void shouldFitTheOutputOfTheTutorialIntoAHundredColumns() throws IOException {
    assertThat(MarkdownCode.in(SOURCES.resolve("docs/tutorials/two-areas.md")).stream().flatMap(block -> block.output().lines()))
        .isNotEmpty().allMatch(line -> line.length() <= 100);
  }

  /** cmd.exe knows neither single quotes nor comments, and each shell continues a line in another way. */
  @Test
  void shouldWriteCommandsThatAllShellsReadAlike() throws IOException {
    for (Path document : documents()) {
      assertThat(Files.readAllLines(document).stream().filter(line -> line.matches("(\\$ )?\\./entrain .*")))
          .as("%s", document).noneMatch(line -> line.replaceAll("\"[^\"]*\"", "").matches(".*['#\\\\].*"));
    }
  }

  private static List<Path> documents() throws IOException {
    try (Stream<Path> pages = Files.walk(SOURCES.resolve("docs"))) {
      return Stream.concat(Stream.of(SOURCES.resolve("README.md")), pages.filter(page -> page.toString().endsWith(".md"))).toList();
    }
  }
}

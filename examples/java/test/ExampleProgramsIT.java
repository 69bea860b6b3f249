import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example programs, and checks that the documents quote them as they are. */
class ExampleProgramsIT {
  private static final Pattern JAVA_BLOCK = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

  @TempDir
  Path folder;

  @Test
  void shouldTrainAndDrawAFirstNetwork() {
    FirstNetwork.main(new String[] {folder.resolve("first").toString(), "2"});
    assertThat(folder.resolve("first/test.h5")).exists();
    assertThat(folder.resolve("first/learning-curve.pdf")).exists();
  }

  @Test
  void shouldFitARecording() {
    String source = "../../recordings/src/test/resources/recordings/session.nwb";
    FitRecording.main(new String[] {source, folder.resolve("session.h5").toString(), folder.resolve("network").toString(), "2"});
    assertThat(folder.resolve("network/report.html")).content().contains("entrain fit my-copy ../session.h5 --fold=1 --nloops=2");
    assertThat(folder.resolve("network/perturbations")).isNotEmptyDirectory();
  }

  @Test
  @Tag("slow")
  void shouldMeasureNetworksOfSeveralSizes() {
    TimePerLoop.main(new String[] {folder.toString(), "200", "300"});
    assertThat(folder.resolve("300/learning-curve.csv")).exists();
  }

  @Test
  void shouldBeQuotedLineByLine() throws IOException {
    List<String> code;
    try (Stream<Path> files = Files.list(Path.of("src"))) {
      code = files.flatMap(ExampleProgramsIT::lines).toList();
    }
    List<MatchResult> blocks = JAVA_BLOCK.matcher(Files.readString(Path.of("../../docs/reference/java.md"))).results().toList();
    assertThat(blocks).isNotEmpty();
    blocks.forEach(block -> assertThat(code).containsSubsequence(block.group(1).lines().map(String::strip).toList()));
  }

  @Test
  void shouldShowTheDependencyOfTheMavenProject() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/java.md"));
    String shown = Pattern.compile("```xml\n(.*?)```", Pattern.DOTALL).matcher(page).results()
        .map(block -> block.group(1)).findFirst().orElseThrow();
    assertThat(Files.readAllLines(Path.of("../maven/pom.xml")).stream().map(String::strip))
        .containsSubsequence(shown.lines().map(String::strip).toList());
  }

  private static Stream<String> lines(Path file) {
    try {
      return Files.readAllLines(file).stream().map(String::strip);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}

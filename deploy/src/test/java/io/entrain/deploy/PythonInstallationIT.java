package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Installs the Python package from the source tree, which builds the engine, and uses it in another directory. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(1200)
@Tag("slow")
class PythonInstallationIT {
  @TempDir
  static Path site;
  private static String python = "";

  @TempDir
  Path directory;

  @BeforeAll
  static void install() throws IOException, InterruptedException {
    python = Interpreter.withTools();
    run(
        site, python, "-m", "pip", "install", "--no-build-isolation", "--no-deps", "--no-index", "--target", site.toString(),
        Path.of("..", "python").toAbsolutePath().normalize().toString());
  }

  private static void run(Path directory, String... command) throws IOException, InterruptedException {
    Process process = start(directory, command);
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s: %s", List.of(command), output).isZero();
  }

  private static Process start(Path directory, String... command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
    builder.environment().remove("ENTRAIN_HOME");
    builder.environment()
        .putAll(
            Map.of(
                "JAVA_HOME", System.getProperty("java.home"), "PYTHONPATH", site.toString(), "MPLBACKEND", "agg", "ENTRAIN_JAVA_OPTS",
                "-XX:AOTMode=off -Xmx600m"));
    return builder.start();
  }

  @Test
  void shouldInstallTheCommand() throws IOException, InterruptedException {
    run(directory, site.resolve("bin/entrain").toString(), "quickstart", "-n", "1");
    assertThat(directory.resolve("quickstart/learning-curve.pdf")).isNotEmptyFile();
  }

  @Test
  void shouldInstallLicencesAndTypes() {
    assertThat(site.resolve("entrain_client")).isDirectoryContaining("glob:**LICENSE").isDirectoryContaining("glob:**NOTICE")
        .isDirectoryContaining("glob:**py.typed");
  }

  @Test
  void shouldGoFromSpikeTimesInMemoryToAVerdictAndAFigure() throws IOException, InterruptedException {
    run(directory, python, Path.of("..", "python", "tests", "main_path.py").toAbsolutePath().toString());
    assertThat(directory.resolve("effect.png")).isNotEmptyFile();
  }

  /** In a copy of the sources whose script needs a JDK that does not exist, and may not download it. */
  @Test
  void shouldSayThatAJdkIsMissingBeforeItBuildsAnything() throws IOException, InterruptedException {
    Path sources = directory.resolve("sources");
    run(directory, "cp", "-R", Path.of("..", "python").toAbsolutePath().toString(), Files.createDirectory(sources).toString());
    Files.writeString(sources.resolve("pom.xml"), "");
    run(directory, "cp", Path.of("..", "entrain").toAbsolutePath().toString(), sources.toString());
    Files.writeString(
        Files.createDirectory(sources.resolve("cli")).resolve("toolchain.sh"),
        Files.readString(Path.of("../cli/toolchain.sh")).replace("least_java=25", "least_java=99 ENTRAIN_NO_DOWNLOAD=1"));
    Process installation =
        start(
            directory, python, "-m", "pip", "install", "--no-build-isolation", "--no-deps", "--no-index", "--target",
            directory.resolve("site").toString(), sources.resolve("python").toString());
    String output = new String(installation.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(installation.waitFor()).isEqualTo(1);
    assertThat(output).contains("entrain: needs a JDK of release 99 or newer").doesNotContain("copying");
    assertThat(directory.resolve("site")).doesNotExist();
  }

  /** With smaller networks, and one loop or trial for ten. */
  @Test
  void shouldRunTheCodeOfTheReadme() throws IOException, InterruptedException {
    String code = MarkdownCode.in(Path.of("..", "python", "README.md")).stream().map(MarkdownCode::text)
        .filter(text -> text.contains("Ncells=1000")).collect(Collectors.joining());
    assertThat(code).contains("(100)");
    run(directory, python, "-c", code.replace("Ncells=1000", "Ncells=200").replaceAll("\\((\\d+)0\\)", "($1)"));
    assertThat(directory.resolve("figure.png")).isNotEmptyFile();
  }
}

package io.entrain.config.parsing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.config.DataDirectory;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.NoiseModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParameterFileTest {
  @TempDir
  Path path;
  private DataDirectory directory;
  private Path outside;

  @BeforeEach
  void open() {
    directory = new DataDirectory(path.resolve("data"));
    outside = new DataDirectory(path).write("outside.conf", "penmu = 0.5");
  }

  @Test
  void shouldIncludeFilesOfTheDataDirectory() {
    directory.write("more.conf", "penmu = 0.5\ninclude \"part/learning.conf\"");
    directory.write("part/learning.conf", "include \"beside.json\"\npenlambda = 0.4");
    directory.write("part/beside.json", "{ \"g\": 2 }");
    ExperimentConfig config = directory.load("include \"more.conf\"\nwid = \"5*learn_every*g\"").experiment();
    assertThat(config.dynamics().learning().penmu()).isEqualTo(0.5);
    assertThat(config.dynamics().learning().penlambda()).isEqualTo(0.4);
    assertThat(config.time().widMs()).isEqualTo(100);
  }

  @Test
  void shouldReportFileAndLineOfIncludedSettings() {
    directory.write("part/learning.conf", "\n\npenlambda = 0");
    assertThatThrownBy(() -> directory.load("include \"part/learning.conf\""))
        .hasMessage("penlambda = 0: must be positive (learning.conf:3)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "include \"../outside.conf\" | include \"../outside.conf\": must be in the data directory (entrain.conf)",
        "include file(\"/etc/passwd\") | include \"/etc/passwd\": must be in the data directory (entrain.conf)",
        "include \"/etc/passwd\" | include \"/etc/passwd\": must be in the data directory (entrain.conf)",
        "include \"part/../../outside.conf\" | include \"part/../../outside.conf\": must be in the data directory (entrain.conf)",
        "include required(file(\"../outside.conf\")) | include \"../outside.conf\": must be in the data directory (entrain.conf)",
        "include url(\"http://localhost/x\") | include \"http://localhost/x\": URLs cannot be included (entrain.conf)",
        "include url(\"file:///etc/passwd\") | include \"file:/etc/passwd\": URLs cannot be included (entrain.conf)",
        "include \"http://localhost/x\" | include \"http:/localhost/x\": there is no such file (entrain.conf)",
        "include classpath(\"io/entrain/config/reference-parameters.conf\") | "
            + "include \"io/entrain/config/reference-parameters.conf\": resources of the class path cannot be included (entrain.conf)",
        "include \"nothing.conf\" | include \"nothing.conf\": there is no such file (entrain.conf)",
        "include \"entrain.conf\" | include \"entrain.conf\": includes itself (entrain.conf)",
      })
  void shouldRefuseToIncludeAnythingElse(String text, String message) {
    assertThatThrownBy(() -> directory.load(text)).isInstanceOf(ConfigException.class).hasMessage(message);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldNotFollowLinksOutOfTheDataDirectory() throws IOException {
    directory.write("here.conf", "penmu = 0.7");
    Files.createSymbolicLink(directory.path().resolve("link.conf"), outside);
    Files.createSymbolicLink(directory.path().resolve("parent"), path);
    Files.createSymbolicLink(directory.path().resolve("inside.conf"), directory.path().resolve("here.conf"));
    String message = ": must be in the data directory, but is a link to a file outside of it (entrain.conf)";
    assertThatThrownBy(() -> directory.load("include \"link.conf\"")).hasMessage("include \"link.conf\"" + message);
    assertThatThrownBy(() -> directory.load("include \"parent/outside.conf\"")).hasMessage("include \"parent/outside.conf\"" + message);
    assertThat(directory.load("include \"inside.conf\"").experiment().dynamics().learning().penmu()).isEqualTo(0.7);
  }

  @Test
  void shouldRefuseFilesThatIncludeEachOther() {
    directory.write("a.conf", "include \"b.conf\"");
    directory.write("b.conf", "include \"a.conf\"");
    assertThatThrownBy(() -> directory.load("include \"a.conf\"")).hasMessage("include \"a.conf\": includes itself (b.conf)");
  }

  @Test
  void shouldReadNeitherEnvironmentNorSystemProperties() {
    assertThat(System.getenv("PATH")).isNotNull();
    assertThatThrownBy(() -> directory.load("penmu = ${PATH}")).hasMessageContaining("refers to a value that the file does not set");
    assertThat(directory.load("noise_model = current, noise_model = ${?PATH}").experiment().dynamics().noise().model())
        .isEqualTo(NoiseModel.CURRENT);
    System.setProperty("penmu", "0.9");
    try {
      assertThat(directory.load("").experiment().dynamics().learning().penmu()).isEqualTo(0.01);
      assertThatThrownBy(() -> directory.load("penlambda = ${java.version}"))
          .hasMessageContaining("refers to a value that the file does not set");
    } finally {
      System.clearProperty("penmu");
    }
  }

  @Test
  void shouldResolveSubstitutionsWithinTheFile() {
    assertThat(directory.load("wid = 20 ms, learn_every = ${wid}").experiment().time().learnEveryMs()).isEqualTo(20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a%d = ${a%d}${a%<d}", "a%d = [${a%d}, ${?a%<d}]", "b.a%d = ${b.a%d}${b.a%<d}", "a0 = ${a0}${a0}"})
  void shouldRefuseSubstitutionsThatDoubleAValueAgainAndAgain(String line) {
    StringBuilder text = new StringBuilder("a0 = x, b.a0 = x\n");
    for (int level = 1; level < 60; level++) {
      text.append(line.formatted(level, level - 1)).append('\n');
    }
    assertThatThrownBy(() -> directory.load(text.toString())).isInstanceOf(ConfigException.class)
        .hasMessageContaining("is too large with its substitutions");
  }

  @Test
  void shouldResolveManySubstitutionsThatDoNotMultiply() {
    assertThat(directory.load("wid = 20 ms\n" + "learn_every = ${wid}\n".repeat(100)).experiment().time().learnEveryMs()).isEqualTo(20);
  }

  @Test
  void shouldRefuseFilesThatEachIncludeTheNextTwice(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("60.conf"), "");
    for (int level = 0; level < 60; level++) {
      Files.writeString(folder.resolve(level + ".conf"), "include \"%d.conf\"\n".formatted(level + 1).repeat(2));
    }
    assertThatThrownBy(() -> ParameterFile.read(folder.resolve("0.conf"), folder)).hasMessageContaining("at most 1000 files");
  }

  @Test
  void shouldRefuseDeepNesting() {
    assertThatThrownBy(() -> directory.load("wid = " + "[".repeat(200_000)))
        .isInstanceOf(ConfigException.class)
        .hasMessage("the parameters cannot be read: nested too deeply");
  }
}

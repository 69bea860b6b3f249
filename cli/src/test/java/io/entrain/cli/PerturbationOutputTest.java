package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.cli.output.ExitCode;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.Directories;
import io.entrain.hdf5.Hdf5File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Perturbs a tiny network with two tasks. */
class PerturbationOutputTest {
  @TempDir
  static Path shared;
  private static Path data;

  @BeforeAll
  static void init() throws IOException {
    data = TinyNetwork.in(shared.resolve("data"), "sig = 0.3");
    assertThat(CommandRun.of("init", data, "--tasks", 2).code()).isZero();
  }

  @Test
  void shouldPrintAndDrawTheEffectAndKeepTheResultsOfTheTest() throws IOException {
    Path test = Files.writeString(data.resolve("test.h5"), "results of an earlier test");
    CommandRun run =
        CommandRun.of("perturb", data, "--silence", "25%", "--from", "20ms", "--to", "60ms", "--controls", 2, "-n", 4, "--format", "svg");
    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.out())
        .startsWith("The change in the others is").contains("\nsilence 25%, 0.02 to 0.06 s after the stimulus: 16 neurons (mean rate ")
        .contains("Condition 1\nPERIOD   CHANGE OF RATE (48 NEURONS)", "Condition 2")
        .containsPattern("before   \\+0\\.000 \u00b1 0\\.000 Hz  +0\\.0 % .* % \\(.* to .*\\)")
        .containsPattern("during  .*\nafter  ")
        .contains("perturbed neurons, counted from 1: 4, 8, 12, 16, 20, 24, 28, 32, ... (8 excitatory, 8 inhibitory)", "SHAM the share")
        .doesNotContain("--inputs pulses");
    assertThat(test).hasContent("results of an earlier test");
    Path folder = data.resolve("perturbations");
    String name = "silence-25-percent-from-20-ms-to-60-ms";
    assertThat(folder.resolve(name + ".h5")).isNotEmptyFile();
    assertThat(folder.resolve(name + ".svg")).content().contains("<title>silence 25% from 20 ms to 60 ms</title>");
    assertThat(Files.readAllLines(folder.resolve(name + ".csv"))).hasSize(1 + 2 * 3 * 4);
    assertThat(folder.resolve(name + "-tasks.csv")).isNotEmptyFile();
    assertThat(Files.readAllLines(folder.resolve(name + "-areas.csv"))).hasSize(1 + 2 * 2 * 3);
    assertThat(Files.readAllLines(folder.resolve(name + "-neurons.csv"))).hasSize(1 + 2 * 64 * 3);
  }

  @Test
  void shouldGiveTheChangeThatFollowsAPerturbationWithinTheStimulus() throws IOException {
    List<Object> command = List.of("perturb", data, "--drive", "50%: 1", "--from=-15ms", "--to=-1ms", "-n", 4, "--no-plot", "--output");
    CommandRun text = CommandRun.of(Stream.concat(command.stream(), Stream.of("text")).toArray());
    assertThat(text.out()).contains("-0.015 to -0.001 s after the stimulus", "the mean change after the stimulus").doesNotContain("NaN");

    JsonNode result = new ObjectMapper().readTree(CommandRun.of(Stream.concat(command.stream(), Stream.of("json")).toArray()).out());
    assertThat(result.path("recovery_period_s").isNull()).isTrue();
    JsonNode others = result.path("effects").path(1);
    assertThat(others.path("reason").asText()).isEqualTo("ends_in_stimulus");
    try (Hdf5File file = Hdf5File.open(Path.of(result.path("files").path(0).asText()))) {
      double expectedHz = Vectors.mean(file.doubles("mean_change_hz"));
      assertThat(others.path("change_hz").asDouble()).isNotZero().isCloseTo(expectedHz, within(1e-9));
    }
  }

  @Test
  void shouldTestSeveralFromAFileAndPrintJson() throws IOException {
    Path several = Files.writeString(shared.resolve("several.csv"), "name,silence,cut\nhalf,50%,\nuncoupled,,from.neuron > 0\n");
    CommandRun run = CommandRun.of("perturb", data, "--perturbations", several, "-n", 2, "--no-plot", "--output", "json");
    assertThat(run.code()).as(run.err()).isZero();
    JsonNode last = new ObjectMapper().readTree(run.out().lines().toList().getLast());
    assertThat(run.out().lines()).hasSize(2);
    assertThat(last.path("perturbation").asText()).isEqualTo("cut from.neuron > 0");
    assertThat(Path.of(last.at("/files/0").asText())).isEqualTo(data.resolve("perturbations/uncoupled.h5")).isNotEmptyFile();
  }

  @Test
  void shouldWriteOneArrayOneTableAndOneFigureOfAScreen() throws IOException {
    JsonNode result =
        new ObjectMapper()
            .readTree(CommandRun.succeed("perturb", data, "--drive", "2,5,9: 1", "--each", "-n", 2, "--format", "svg", "-o", "json"));
    assertThat(Directories.names(data.resolve("screens")))
        .containsExactly("drive-2-5-9-1.csv", "drive-2-5-9-1.h5", "drive-2-5-9-1.svg");
    assertThat(result.path("tested").asInt()).isEqualTo(3 * 63);
    try (Hdf5File file = Hdf5File.open(Path.of(result.at("/files/0").asText()))) {
      assertThat(file.shape("change_error_hz")).containsExactly(3, 64);
    }
  }

  @Test
  void shouldSayInEachFormThatAnEffectIsZeroByConstruction() throws IOException {
    Path unconnected = TinyNetwork.in(shared.resolve("unconnected"), "sig = 0.3, K = 0, wpee = 0, wpie = 0, wpei = 0, wpii = 0");
    CommandRun.succeed("init", unconnected);

    assertThat(CommandRun.succeed("perturb", unconnected, "--silence", "1", "-n", 2, "--no-plot"))
        .startsWith("The change in the others is zero by construction.").contains("0 by construction").doesNotContain("0.00 \u00b1");
    assertThat(unconnected.resolve("perturbations/silence-1-verdicts.csv")).content().contains(",zero_by_construction").contains(",yes");
    JsonNode result = new ObjectMapper().readTree(unconnected.resolve("perturbations/silence-1.json").toFile());
    assertThat(result.at("/effects/0/zero_by_construction").asBoolean()).isTrue();
    assertThat(result.at("/warnings/0/kind").asText()).isEqualTo("zero_by_construction");
    assertThat(CommandRun.succeed("perturb", unconnected, "--silence", "1:2", "--each", "-n", 2, "--no-plot"))
        .startsWith("All effects on other units are zero by construction.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--silence 10% --from 20 | --from 20: needs a unit",
        "--silence 10% --seed 2 | --seed 2: needs --save-in",
        "--silence 10% --drive 10%:1 | --mix, --perturbations: only one can be given; the file can contain several",
        "--cut from.excitatory --each | --each: needs --silence or --drive, whose neurons take turns",
        "--silence 10% --each --controls 2 | --controls: cannot be combined with --each",
        "--silence 10% --each --spikes all | --spikes, --record: cannot be combined with --each",
        "--silence 10% -n 1 | trials = 1: a perturbation needs at least 2, for the standard errors",
        "--silence 10% --spikes 1:4 | --spikes 1:4: must be all, because the results of a perturbation contain all neurons",
        "--shift cue:20ms --from 10ms | --from, --to: cannot be combined with --shift, which says itself when inputs change",
        "--strength cue:0% | --strength: the network has no feed-forward neurons, which tell it of events and conditions",
        "--mix 1:50%,2:50% --controls 2 | --controls: these are sets of neurons, and --mix changes the inputs of the network"
      })
  void shouldRefuseWhatMakesNoSense(String options, String message) {
    Object[] words = ("perturb " + data + " " + options).split(" ");
    CommandRun run = CommandRun.of(words);
    assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).contains(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--silence=10%", "--perturbations=scan.csv", "--from=20ms"})
  void shouldNameTheCommandThatPerturbs(String option) {
    CommandRun run = CommandRun.of("test", data, option);
    assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).contains("use 'entrain perturb'");
    assertThat(CommandRun.of("test", data, "--trails=2").err()).doesNotContain("perturb");
  }

  @Test
  void shouldPrintARowForEachGroupAndCheckNothingWithoutARecording() {
    String out = CommandRun.succeed("perturb", data, "--drive", "25%: 0.5", "--from", "20ms", "--to", "0.06s", "--controls", 2, "-n", 3);
    assertThat(out).contains("\ndrive 25%: 0.5, 0.02 to 0.06 s after the stimulus: 16 neurons")
        .containsPattern("driven \\(16\\) .* \\+\\d.* \u00b1 .* not checked \\[1]\nothers \\(48\\) ")
        .contains("with 2 random sets", "[1] no recording was learned", "-effects.pdf").doesNotContain("Do not rely");
    assertThat(CommandRun.of("perturb", data).err()).contains("a perturbation is missing: give --silence");
  }
}

package io.entrain.training.readout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.TimeConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.readout.ReadoutWeights.Counts;
import io.entrain.training.readout.ReadoutWeights.Traces;
import io.entrain.training.readout.ReadoutWeights.Window;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadoutTest {
  private static final float NAN = Float.NaN;

  /** Steps of 0.5 ms, and a lead-in of 10 ms. */
  private static final TimeConfig TIME = new TimeConfig(0.5, 10, 10, 20, 10, 10, 10, 0.5, 10, 10);

  /** At -2, 10, 10, 10.5 and 20 ms. Neuron 2 has no weights. */
  private static final SimulatedSpikes SPIKES = new SimulatedSpikes(new int[] {16, 40, 40, 41, 60}, new int[] {0, 1, 2, 0, 1});

  private static final Traces TRACES = new Traces(20, new double[][] {{40}, {-10}}, new double[] {0.25});
  private static final Counts COUNTS = new Counts(
      List.of(new Window(0, 0, 0, 10), new Window(1, 0, 10, 20), new Window(1, 1, 0, 10)),
      new double[][][] {{{1, 0}, {0, 2}}, {{0, 0}, {8, 0}}}, new double[][] {{0.5, 0}, {0, 0.25}});

  @TempDir
  Path directory;

  private static Readout readout(ReadoutWeights weights, ChoiceRule rule) {
    List<String> channels = weights instanceof Traces ? List.of("a") : List.of("left", "right");
    return new Readout(
        "side", channels, new double[] {10, 20}, weights, rule, List.of(new HeldOutScore(0.8, 0.1, 0.5)), List.of("A note."));
  }

  @Test
  void shouldSumDecayingTracesFromTheLeadInOn() {
    float[][] outputs = readout(TRACES, ChoiceRule.SIGN).outputs(SPIKES, TIME);

    assertThat((double) outputs[0][0]).isCloseTo(0.25 + 2 * Math.exp(-0.6) - 0.5, within(1e-6));
    assertThat((double) outputs[1][0])
        .isCloseTo(0.25 + 2 * Math.exp(-1.1) - 0.5 * Math.exp(-0.5) + 2 * Math.exp(-9.5 / 20) - 0.5, within(1e-6));
  }

  @Test
  void shouldCountASpikeOnAnEdgeInTheEarlierWindow() {
    assertThat(readout(COUNTS, ChoiceRule.NONE).outputs(SPIKES, TIME)).isDeepEqualTo(new float[][] {{0.5f, 2}, {9, 2.25f}});
  }

  @Test
  void shouldLeaveOutOnlyTheSpikesOfTheSilencedNeuronsInTheirPeriod() {
    SimulatedSpikes kept = SPIKES.without(new NeuronPerturbation(40, 59, new double[3], BitSet.valueOf(new long[] {0b010})));

    assertThat(kept.steps()).containsExactly(16, 40, 41, 60);
    assertThat(kept.neurons()).containsExactly(0, 2, 0, 1);
  }

  @Test
  void shouldChooseOnlyByTheTimesAtWhichAnOutputIsAsked() {
    Readout readout = readout(TRACES, ChoiceRule.SIGN);
    float[][] outputs = {{5}, {-1}};

    assertThat(readout.choices(outputs, new float[][] {{NAN}, {1}})).containsExactly(0);
    assertThat(readout.choices(outputs, new float[][] {{1}, {1}})).containsExactly(1);
    assertThat(readout.choices(outputs, new float[][] {{NAN}, {NAN}})).containsExactly(Readout.NO_CHOICE);
  }

  private static ReadoutScore score(Readout readout, List<float[][]> outputs, List<float[][]> wanted) {
    ReadoutPlan plan = new ReadoutPlan(readout, new WantedOutputs(List.of(wanted)), null, ReadoutPlan.Inputs.GIVEN);
    List<ReadoutTrials.Trial> trials = IntStream.range(0, outputs.size())
        .mapToObj(trial -> plan.trial(0, trial, trial, outputs.get(trial), readout.choices(outputs.get(trial), wanted.get(trial))))
        .toList();
    return new ReadoutTrials(plan, trials).score().orElseThrow();
  }

  @Test
  void shouldScoreOnlyTheDecisionsThatHaveARightChoice() {
    List<float[][]> wanted = List.of(new float[][] {{1, 0}, {NAN, NAN}}, new float[][] {{0, 1}, {NAN, NAN}});
    List<float[][]> outputs = List.of(new float[][] {{1, 0}, {3, 0}}, new float[][] {{0.5f, 0}, {0, 3}});

    ReadoutScore score = score(readout(COUNTS, ChoiceRule.LARGEST_AT_EACH_TIME), outputs, wanted);

    assertThat(score.accuracies())
        .containsExactly(new ReadoutScore.Accuracy(0.5, Double.NaN, 2), new ReadoutScore.Accuracy(Double.NaN, Double.NaN, 0));
    assertThat(score.r2()).isEqualTo(-0.25);
  }

  @Test
  void shouldCountEachChannelOfATaskEquallyWhateverItsUnit() {
    Traces weights = new Traces(100, new double[][] {{0, 0}}, new double[2]);
    Readout task = new Readout("", List.of("large", "small"), new double[] {10, 20}, weights, ChoiceRule.NONE, List.of(), List.of());
    float[][] wanted = {{300, 0.125f}, {-300, -0.125f}};
    float[][] outputs = {{300, 0}, {-300, 0}};

    assertThat(score(task, List.<float[][]>of(outputs), List.<float[][]>of(wanted)).r2()).isEqualTo(0.5);
  }

  @Test
  void shouldReadWhatItHasWritten() {
    ExperimentFiles files = files(1);
    for (ReadoutFile written : List.of(
        new ReadoutFile(readout(TRACES, ChoiceRule.SIGN), new WantedOutputs(List.of(List.of(new float[][] {{1}, {2}}, new float[2][1])))),
        new ReadoutFile(readout(COUNTS, ChoiceRule.LARGEST_AT_EACH_TIME), WantedOutputs.NONE))) {
      written.write(files);

      assertThat(ReadoutFile.read(files).orElseThrow()).usingRecursiveComparison().isEqualTo(written);
    }
  }

  @Test
  void shouldRefuseTheReadoutOfOtherParameters() {
    new ReadoutFile(readout(TRACES, ChoiceRule.SIGN), WantedOutputs.NONE).write(files(1));

    assertThatThrownBy(() -> ReadoutFile.read(files(2))).isInstanceOf(DataFileException.class).hasMessageContaining("parameters digest");
  }

  private ExperimentFiles files(int seed) {
    AtomicFile.writeText(directory.resolve(ConfigLoader.FILE_NAME), "seed = " + seed + "\n");
    return ExperimentDirectory.open(directory).files();
  }
}

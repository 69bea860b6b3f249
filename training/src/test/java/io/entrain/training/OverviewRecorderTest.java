package io.entrain.training;

import static io.entrain.training.ArrayComparison.wholeArrays;
import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.TargetSource;
import io.entrain.training.metrics.GroupWeights;
import io.entrain.training.metrics.NetworkOverview;
import io.entrain.training.metrics.PeristimulusHistogram;
import io.entrain.training.metrics.PopulationRates;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TestResultsFile;
import io.entrain.training.targets.TargetSources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A network of 100 neurons, of which the first 50 are excitatory. */
class OverviewRecorderTest {
  private static final int NEURONS = 100;
  private static final int ROWS = 20;

  @TempDir
  Path directory;

  private TestResults test(int trials, int... neurons) {
    TestOptions options = new TestOptions(trials, neurons.length == 0 ? null : neurons, null, 2);
    return LocalExperiment.open(directory).test(options, ProgressListener.NONE);
  }

  @Test
  void shouldMeasureTheRatesOfAllNeurons() throws IOException {
    new SmallExperiment(directory, "").init();
    TestResults results = test(3, 70, 4);
    PopulationRates rates = results.overview().rates().orElseThrow();
    assertThat(rates.neurons()).hasSize(NEURONS);
    double[] expected = PeristimulusHistogram.of(results, 0, 0).meanHz();
    for (int row = 0; row < ROWS; row++) {
      assertThat(rates.modelHz()[0][row][70]).isCloseTo((float) expected[row], Offset.offset(1e-3f));
    }
  }

  @Test
  void shouldSumWeightsByGroup() throws IOException {
    new SmallExperiment(directory, "").init();
    GroupWeights weights = test(1).overview().weights().orElseThrow();
    assertThat(weights.groups()).containsExactly("excitatory", "inhibitory");
    assertThat(weights.positive()[1][0]).isPositive();
    assertThat(weights.negative()[0][1]).isNegative();
    assertThat(weights.positive()[0][1]).isZero();
  }

  @Test
  void shouldAlsoRecordTheNeuronsToShow() throws IOException {
    new SmallExperiment(directory, "").init();
    TestResults results = test(10);
    assertThat(results.overview().shown()).hasSize(ShownNeurons.COUNT);
    assertThat(Arrays.copyOf(results.neurons(), 25)).isEqualTo(IntStream.range(0, 25).toArray());
    assertThat(results.neurons()).contains(results.overview().shown()).doesNotHaveDuplicates();
    NetworkOverview stored = TestResultsFile.read(directory.resolve(TestResultsFile.NAME)).overview();
    assertThat(stored).usingRecursiveComparison(wholeArrays()).isEqualTo(results.overview());
  }

  @Test
  void shouldRankTheShownNeuronsByTheTrialsOfTheTest() throws IOException {
    new SmallExperiment(directory, "").init();
    TestResults results = test(10);
    double[] correlations = results.correlations().getFirst().meanOfTrials();
    double[] shown = Arrays.stream(results.overview().shown()).mapToDouble(neuron -> correlations[neuron]).toArray();
    assertThat(shown[0]).isEqualTo(Arrays.stream(correlations).filter(Double::isFinite).max().orElseThrow());
    assertThat(Arrays.stream(shown).boxed().toList().reversed()).isSorted();
  }

  @Test
  void shouldCompareWithRecordedRatesEvenIfOthersAreLearned() throws IOException {
    Path recording = directory.resolve("session.h5");
    new ConvertedRecording(
        AttributeTable.ofRows(NEURONS), AttributeTable.ofRows(0), List.of("side=left"), new Timing(-0.1, 0.01, ROWS), List.of(rates(5)),
        List.of(), Optional.empty(), List.of(), "{\"settings\": {\"align\": \"tone_time\", \"smooth\": \"none\"}}")
        .write(recording, List.of(rates(10)));
    TargetSource.Activity activity = new TargetSource.Activity.Rates(new TargetSource.Sigma.Given(0.3), true);
    new SmallExperiment(directory, "").init(TargetSources.of(activity, recording));
    TestResults results = test(1);
    assertThat(results.tasks().getFirst().targetRateHz(0)).containsOnly(5);
    assertThat(results.overview().recorded().orElseThrow().conditions()).containsExactly("side = left");
    assertThat(results.overview().recorded().orElseThrow().startMs()).isEqualTo(-100);
  }

  private static float[] rates(float hz) {
    float[] rates = new float[ROWS * NEURONS];
    Arrays.fill(rates, hz);
    return rates;
  }
}

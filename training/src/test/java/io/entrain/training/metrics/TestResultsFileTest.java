package io.entrain.training.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.SynapticCurrent;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TestResultsFileTest {
  private static final int TASKS = 2;
  private static final int TRIALS = 3;
  private static final int ROWS = 4;
  private static final int NEURONS = 5;

  @TempDir
  Path directory;
  private Path file;

  @BeforeEach
  void nameFile() {
    file = directory.resolve(TestResultsFile.NAME);
  }

  @Test
  void shouldReadBackWhatWasWritten() {
    TestResults results = results();
    TestResultsFile.write(file, results);
    assertThat(TestResultsFile.read(file)).usingRecursiveComparison()
        .withEqualsForType(Float::equals, Float.class)
        .withEqualsForType(Double::equals, Double.class)
        .isEqualTo(results);
  }

  @Test
  void shouldKeepNeuronsThatNeverFired() {
    TestResults results = results();
    for (TestResults.Task task : results.tasks()) {
      task.trials().forEach(trial -> Arrays.setAll(trial.spikeSteps(), _ -> new int[0]));
    }
    TestResultsFile.write(file, results);
    assertThat(TestResultsFile.read(file).tasks().get(1).trials().get(2).spikeSteps()).isDeepEqualTo(new int[NEURONS][0]);
  }

  @Test
  void shouldWriteUnitsAndOriginToTheFile() {
    TestResultsFile.write(file, results());
    try (Hdf5File written = Hdf5File.open(file)) {
      assertThat(written.header()).isEqualTo(FileHeader.current("00ff"));
      assertThat(written.shape("u_rollave")).containsExactly(TASKS, TRIALS, ROWS, NEURONS);
      assertThat(written.textAttribute("rate", "unit")).isEqualTo("Hz");
      assertThat(written.textAttribute("rate", "source")).isEqualTo("recorded");
      assertThat(written.integer("/", "checkpoint_loop")).isEqualTo(70);
    }
  }

  @Test
  void shouldSummariseTheCorrelationsOfTheNeuronsThatHaveOne() {
    TestResultsFile.write(file, results());
    try (Hdf5File written = Hdf5File.open(file)) {
      assertThat(written.shape("correlation_summary")).containsExactly(TASKS, 2, 4);
      assertThat(written.doubles("correlation_summary")).startsWith(0.375, 0.3125, 0.375, 0.4375, 0.875, 0.8125, 0.875, 0.9375);
      assertThat(written.textAttribute("correlation_mean", "variable")).isEqualTo("uplastic");
    }
  }

  @Test
  void shouldWriteHowMuchOfTheTargetsOfAllTrainedNeuronsIsExplained() {
    TestResultsFile.write(file, results());
    try (Hdf5File written = Hdf5File.open(file)) {
      assertThat(written.doubles("explained")).containsExactly(0.75, -1);
    }
  }

  @Test
  void shouldReadAFileWithoutCorrelations() {
    TestResults results = results();
    TestResults older =
        new TestResults(
            results.neurons(), results.timing(), results.measured(), results.recordedRates(), results.tasks(), results.scored(),
            List.of(), List.of(), 70, "00ff", AttributeTable.ofRows(0), NetworkOverview.NONE, "");
    TestResultsFile.write(file, older);
    assertThat(TestResultsFile.read(file).correlations()).isEmpty();
  }

  @Test
  void shouldRefuseAnotherHdf5File() {
    new Hdf5Writer(FileHeader.current("")).ints("loop", new int[] {1}).write(file);
    assertThatThrownBy(() -> TestResultsFile.read(file)).isInstanceOf(DataFileException.class).hasMessageContaining("trials");
  }

  @Test
  void shouldRefuseATableOfAnotherShapeAndNameIt() {
    TestResultsFile.write(file, results(0.1, ROWS + 1));
    assertThatThrownBy(() -> TestResultsFile.read(file))
        .isInstanceOf(DataFileException.class)
        .hasMessageContaining("dataset rate has the shape [2, 5, 5]")
        .hasMessageContaining("must have [2, 4, 5]");
  }

  @Test
  void shouldRefuseSpikesAfterTheTrial() {
    TestResults results = results();
    results.tasks().get(1).trials().get(2).spikeSteps()[3] = new int[] {20_001};
    TestResultsFile.write(file, results);
    assertThatThrownBy(() -> TestResultsFile.read(file))
        .isInstanceOf(DataFileException.class)
        .hasMessageEndingWith("holds 20001: must be a step of the trial, 1 to 20000");
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, -1, Double.NaN, Double.POSITIVE_INFINITY, 1e-300, 11})
  void shouldRefuseInvalidTimes(double dtMs) {
    TestResultsFile.write(file, results(dtMs, ROWS));
    assertThatThrownBy(() -> TestResultsFile.read(file))
        .isInstanceOf(DataFileException.class)
        .hasMessageContaining("dt_ms = " + dtMs)
        .hasMessageEndingWith("must satisfy 0 < dt_ms <= learn_every_ms <= steps * dt_ms and 0 <= stim_off_ms < steps * dt_ms");
  }

  private static TestResults results() {
    return results(0.1, ROWS);
  }

  /** Results in which all numbers differ. {@code rateRows}: rows of the target rates, which must be {@link #ROWS} in a valid file. */
  private static TestResults results(double dtMs, int rateRows) {
    AtomicInteger next = new AtomicInteger();
    List<TestResults.Task> tasks = new ArrayList<>();
    for (int task = 0; task < TASKS; task++) {
      float[][] targets = table(ROWS, next);
      targets[1][2] = Float.NaN;
      List<TestResults.Trial> trials = new ArrayList<>();
      for (int trial = 0; trial < TRIALS; trial++) {
        int[][] spikes = new int[NEURONS][];
        for (int neuron = 0; neuron < NEURONS; neuron++) {
          spikes[neuron] = new int[(task + trial + neuron) % 3];
          Arrays.fill(spikes[neuron], next.incrementAndGet());
        }
        trials.add(new TestResults.Trial(table(ROWS, next), spikes, next.incrementAndGet() / 10.0));
      }
      tasks.add(new TestResults.Task(targets, table(rateRows, next), trials, Map.of()));
    }
    TestResults.Timing timing = new TestResults.Timing(20_000, dtMs, 1000, 10);
    List<TestCorrelations> correlations =
        List.of(
            new TestCorrelations(
                new double[] {0.25, Double.NaN, 0.5},
                new double[] {0.75, Double.NaN, 1},
                Optional.of(new ExplainedVariance(new double[] {1, Double.NaN, 2}, new double[] {4, 5, 8})),
                Optional.of(new CountCorrelations(0.125, -0.5)),
                Optional.empty()),
            new TestCorrelations(
                new double[] {0.125, 0, -0.5},
                new double[] {-0.75, 0.0625, -1},
                Optional.of(new ExplainedVariance(new double[] {3, 6, 7}, new double[] {1, 2, 5})),
                Optional.of(new CountCorrelations(0, 0.25)),
                Optional.empty()));
    return new TestResults(
        new int[] {3, 1, 4, 15, 9}, timing, SynapticCurrent.PLASTIC, true, tasks, new ScoredTasks(1, true), correlations, List.of(), 70,
        "00ff", AttributeTable.ofRows(0), NetworkOverview.NONE, "");
  }

  private static float[][] table(int rows, AtomicInteger next) {
    float[][] table = new float[rows][NEURONS];
    for (float[] row : table) {
      for (int neuron = 0; neuron < NEURONS; neuron++) {
        row[neuron] = next.incrementAndGet();
      }
    }
    return table;
  }
}

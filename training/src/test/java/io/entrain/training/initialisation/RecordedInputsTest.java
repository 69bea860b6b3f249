package io.entrain.training.initialisation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.loading.GivenSettings;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.FeedForwardSource;
import io.entrain.recordings.TableFile;
import io.entrain.recordings.TargetSource;
import io.entrain.training.LocalExperiment;
import io.entrain.training.LoopSummary;
import io.entrain.training.SmallExperiment;
import io.entrain.training.experiment.NeuronChoice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Training with recorded rates of feed-forward neurons. */
class RecordedInputsTest {
  private static final int ROWS = 20;
  private static final int STEPS_PER_ROW = 100;

  @TempDir
  Path directory;

  /** A table with the rate {@code offset + 10 r + c} in row r and column c. */
  private Path table(String name, int rows, int columns, double offset) {
    double[] values = new double[rows * columns];
    Arrays.setAll(values, i -> offset + 10 * Math.floorDiv(i, columns) + i % columns);
    Path file = directory.resolve(name);
    new Hdf5Writer(FileHeader.current("")).doubles("rates", values, rows, columns).array("other", new double[2][2]).write(file);
    return file;
  }

  private static void init(SmallExperiment experiment, int tasks, TargetSource targets, Path... files) {
    List<TableFile> rates = Arrays.stream(files).map(file -> new TableFile(file, Optional.of("/rates"))).toList();
    FeedForwardSource source = new FeedForwardSource(rates, Optional.empty(), Optional.empty());
    LocalExperiment.open(experiment.file("")).init(
        new InitOptions(tasks, targets, source, 1, 0, NeuronChoice.ALL, WiringOptions.NONE, GivenSettings.NONE), ProgressListener.NONE);
  }

  @Test
  void shouldHoldEachRateUntilTheNextUpdateOfTheWeights() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "LX = 3, wpX = 1");
    init(experiment, 0, null, table("a.h5", ROWS, 3, 0));
    try (Hdf5File file = Hdf5File.open(experiment.file("rateX.h5"))) {
      assertThat(file.shape("rateX")).containsExactly(1, ROWS * STEPS_PER_ROW, 3);
      float[] rates = file.floats("rateX");
      assertThat(rates[1]).isEqualTo(1);
      assertThat(rates[3 * (STEPS_PER_ROW - 1) + 1]).isEqualTo(1);
      assertThat(rates[3 * STEPS_PER_ROW + 1]).isEqualTo(11);
      assertThat(rates[rates.length - 1]).isEqualTo(192);
    }
  }

  @Test
  void shouldUseTheRatesOfEachTask() throws IOException {
    Path quiet = table("quiet.h5", ROWS, 3, 0);
    Path busy = table("busy.h5", ROWS, 3, 5000);
    SmallExperiment both = new SmallExperiment(directory.resolve("both"), "LX = 3, wpX = 1");
    init(both, 0, null, quiet, busy);
    SmallExperiment same = new SmallExperiment(directory.resolve("same"), "LX = 3, wpX = 1");
    init(same, 2, null, quiet);
    List<LoopSummary> different = both.train(2, null, 1);
    assertThat(different).extracting(LoopSummary::task).containsExactly(1, 0);
    assertThat(different.getFirst().digest()).isNotEqualTo(same.train(1, null, 1).getFirst().digest());
    Path onlyBusy = directory.resolve("busy");
    SmallExperiment second = new SmallExperiment(onlyBusy, "LX = 3, wpX = 1");
    init(second, 2, null, busy);
    assertThat(different.getFirst().digest()).isEqualTo(second.train(1, null, 1).getFirst().digest());
  }

  @Test
  void shouldSayThatLxMustMatchTheFile() throws IOException {
    Path rates = table("a.h5", ROWS, 3, 0);
    SmallExperiment none = new SmallExperiment(directory.resolve("e"), "");
    assertThatThrownBy(() -> init(none, 0, null, rates))
        .hasMessage("--feedforward-rates: there are no feed-forward neurons; set LX in entrain.conf to the number of neurons in the files");
    SmallExperiment four = new SmallExperiment(directory.resolve("e"), "LX = 4");
    assertThatThrownBy(() -> init(four, 0, null, rates))
        .hasMessage(
            rates + ": dataset /rates (20 x 3) has 3 columns: needs 4 columns, one per feed-forward neuron; or set LX = 3 in entrain.conf");
    assertThat(four.file("w0Index.h5")).doesNotExist();
  }

  @Test
  void shouldRefuseImpossibleRates() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "LX = 3");
    Path negative = table("negative.h5", ROWS, 3, -1);
    assertThatThrownBy(() -> init(experiment, 0, null, negative)).hasMessageContaining("in row 0, column 0").hasMessageEndingWith(
        "rates must not be negative");
    Path high = table("high.h5", ROWS, 3, 9809);
    assertThatThrownBy(() -> init(experiment, 0, null, high))
        .hasMessage(
            high + ": the rate of feed-forward neuron 3 in condition 1 (row 19, column 2, counted from 0) is 10001 Hz: "
                + "must be at most 10000 Hz, one spike per time step; rates must be in Hz");
  }

  @Test
  void shouldRefuseAnotherNumberOfTasks() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "LX = 3");
    Path rates = table("a.h5", ROWS, 3, 0);
    assertThatThrownBy(() -> init(experiment, 3, null, rates, rates))
        .hasMessage(
            "--feedforward-rates: the files contain 2 conditions, and the experiment has 3; give one table for each, or one for all");
  }
}

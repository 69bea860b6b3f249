package io.entrain.training.initialisation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.ConfigException;
import io.entrain.config.DatasetReference;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.TargetSource;
import io.entrain.recordings.TargetSource.Activity;
import io.entrain.recordings.TargetSource.Sigma;
import io.entrain.training.LocalExperiment;
import io.entrain.training.LoopSummary;
import io.entrain.training.SmallExperiment;
import io.entrain.training.TestOptions;
import io.entrain.training.targets.TargetSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Training with recorded activity as targets. */
class RecordedTargetsIT {
  private static final int ROWS = 20;
  private static final Activity RATES = new Activity.Rates(new Sigma.Given(0.3), true);

  @TempDir
  Path directory;

  private Path table(String name, int rows, int columns, double offset) {
    double[] values = new double[rows * columns];
    Arrays.setAll(values, i -> offset + Math.sin(0.3 * Math.floorDiv(i, columns) + i % columns));
    Path file = directory.resolve(name);
    new Hdf5Writer(FileHeader.current("")).doubles("activity", values, rows, columns).write(file);
    return file;
  }

  @Test
  void shouldTrainTowardsCurrentsOfTwoTasks() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "");
    experiment.init(TargetSources.of(new Activity.Currents(), table("a.h5", ROWS, 100, 0.5), table("b.h5", ROWS, 100, 0.7)));
    List<LoopSummary> loops = experiment.train(2, null, 1);
    assertThat(loops).extracting(LoopSummary::task).containsExactly(1, 0);
    try (Hdf5File file = Hdf5File.open(experiment.file("utarg.h5"))) {
      assertThat(file.shape("utarg")).containsExactly(2, ROWS, 100);
      assertThat(file.floats("utarg")[3]).isCloseTo((float) (0.5 + Math.sin(3)), within(1e-6f));
    }
  }

  @Test
  void shouldTrainOnlyMappedNeurons() throws IOException {
    int[] columns = new int[100];
    Arrays.fill(columns, -1);
    columns[10] = 1;
    columns[50] = 0;
    Path map = directory.resolve("map.h5");
    new Hdf5Writer(FileHeader.current("")).ints("column", columns).write(map);
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "");
    experiment.init(
        new TargetSource(
            new Activity.Currents(),
            List.of(table("a.h5", ROWS, 2, 0.5)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(new DatasetReference(map, "/column"))));
    LoopSummary loop = experiment.train(1, null, 2).getFirst();
    assertThat(loop.nanNeurons()).isEqualTo(98);
    try (Hdf5File file = Hdf5File.open(experiment.file("wpIndexIn.h5"))) {
      int[] offsets = file.ints("wpIndexIn/offsets");
      assertThat(offsets[11] - offsets[10]).isEqualTo(16);
      assertThat(offsets[100]).isEqualTo(32);
    }
  }

  @Test
  void shouldConvertRatesToCurrentsAndSaveTheRates() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "");
    TargetSource rates = TargetSources.of(RATES, table("r.h5", ROWS, 100, 4));
    InitReport report = LocalExperiment.open(directory.resolve("e")).init(new InitOptions(0, rates, 1), ProgressListener.NONE);
    assertThat(report.notes()).anyMatch(remark -> remark.contains("X_bal is subtracted"));
    try (Hdf5File file = Hdf5File.open(experiment.file("rates.h5"))) {
      assertThat(file.floats("rates")[0]).isEqualTo(4);
      assertThat(file.textAttribute("rates", "unit")).isEqualTo("Hz");
    }
    experiment.train(1, null, 1);
    TestOptions options = new TestOptions(1, new int[] {0}, null, 1);
    assertThat(LocalExperiment.open(directory.resolve("e")).test(options, ProgressListener.NONE).recordedRates())
        .isTrue();
  }

  @Test
  void shouldRefuseRatesThatABalancedNetworkCannotLearn() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "penlambda = 1e6");
    TargetSource rates = TargetSources.of(new Activity.Rates(new Sigma.Measured(), true), table("r.h5", ROWS, 100, 80));
    LocalExperiment opened = LocalExperiment.open(directory.resolve("e"));
    assertThatThrownBy(() -> opened.init(new InitOptions(0, rates, 1), ProgressListener.NONE)).isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("r.h5: the ", " neurons have 80.0 Hz, but still fire at ", "after 10 pilot trainings");
    assertThat(experiment.file("utarg.h5")).doesNotExist();
  }

  @Test
  void shouldCorrectNoRatesOfNeuronsWithoutPlasticSynapses() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "L = 0");
    TargetSource rates = TargetSources.of(new Activity.Rates(new Sigma.Measured(), true), table("r.h5", ROWS, 100, 80));
    LocalExperiment.open(directory.resolve("e")).init(new InitOptions(0, rates, 1), ProgressListener.NONE);
    assertThat(experiment.file("utarg.h5")).exists();
  }

  @Test
  void shouldRefuseRatesThatCannotBeReached() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "refrac = 5 ms");
    assertThatThrownBy(() -> experiment.init(TargetSources.of(RATES, table("low.h5", ROWS, 100, 4), table("high.h5", ROWS, 100, 195.5))))
        .isInstanceOf(DataFileException.class)
        .hasMessageEndingWith(
            "high.h5: the rate of neuron 1 in condition 2 (row 3, column 0, counted from 0) is 196.28 Hz: must be below"
                + " 196.08 Hz, the limit 1/(refrac + dt) for refrac = 5.0 ms; rates must be in Hz");
    assertThat(experiment.file("w0Index.h5")).doesNotExist();
  }

  @Test
  void shouldConvertRatesToCurrentsForNeuronsWithoutNoise() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "refrac = 0 ms, X_bale = 0, X_bali = 0");
    Path rates = table("r.h5", ROWS, 100, 100);
    experiment.init(TargetSources.of(new Activity.Rates(new Sigma.Given(0), true), rates));
    try (Hdf5File file = Hdf5File.open(experiment.file("utarg.h5"))) {
      assertThat(file.floats("utarg")[0]).isCloseTo((float) (1 + 1 / Math.expm1(1)), within(1e-6f));
    }
  }

  @Test
  void shouldNameTheFileOfANegativeSigma() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "");
    double[] sigma = new double[100];
    sigma[7] = -0.5;
    Path file = directory.resolve("sigma.h5");
    new Hdf5Writer(FileHeader.current("")).doubles("s", sigma).write(file);
    Activity activity = new Activity.Rates(new Sigma.PerColumn(new DatasetReference(file, "/s")), true);
    TargetSource rates = TargetSources.of(activity, table("r.h5", ROWS, 100, 4));
    assertThatThrownBy(() -> experiment.init(rates))
        .hasMessage(file + ": dataset /s contains -0.5 at index 7 (counted from 0): sigma must not be negative");
  }

  @Test
  void shouldRefuseInvalidFilesBeforeWritingAnything() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "");
    Path tooMany = table("long.h5", ROWS + 1, 100, 0);
    assertThatThrownBy(() -> experiment.init(TargetSources.of(new Activity.Currents(), tooMany))).hasMessageContaining("--rows 0:19");
    Path text = directory.resolve("text.h5");
    Files.writeString(text, "no data");
    assertThatThrownBy(() -> experiment.init(TargetSources.of(new Activity.Currents(), text))).hasMessageContaining("text.h5");
    double[] values = new double[ROWS * 100];
    values[205] = Double.NaN;
    Path nan = directory.resolve("nan.h5");
    new Hdf5Writer(FileHeader.current("")).doubles("x", values, ROWS, 100).write(nan);
    assertThatThrownBy(() -> experiment.init(TargetSources.of(new Activity.Currents(), nan))).hasMessageContaining("NaN");
    assertThat(experiment.file("w0Index.h5")).doesNotExist();
  }
}

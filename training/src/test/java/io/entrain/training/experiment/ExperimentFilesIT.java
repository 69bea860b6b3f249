package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.learning.DivergenceException;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.NeuronRange;
import io.entrain.recordings.TargetSource;
import io.entrain.training.NetworkTrainer;
import io.entrain.training.PlannedLoop;
import io.entrain.training.SmallExperiment;
import io.entrain.training.targets.TargetSources;
import java.io.IOException;
import java.lang.reflect.Array;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Edits, truncates, swaps and deletes files of a data directory. The experiment must remain usable, or be refused with a message of one
 * line that names the directory.
 */
@Tag("slow")
class ExperimentFilesIT {
  private static final int NEURONS = 100;
  private static final int ROWS = 4;
  private static final double[] UNUSUAL_VALUES = {Double.NaN, 1e300, -1, 0.5, NEURONS, 1L << 40};

  @TempDir
  Path temporary;
  private SmallExperiment experiment;
  private ExperimentDirectory directory;
  private final List<String> failures = new ArrayList<>();

  @BeforeEach
  void initialise() throws IOException {
    Path rates = temporary.resolve("rates-of-the-user.h5");
    new Hdf5Writer(FileHeader.current("")).doubles("rates", new double[ROWS * NEURONS], ROWS, NEURONS).write(rates);
    String durations = "train_duration = 40 ms, stim_on = 2 ms, stim_off = 10 ms, u0_skip_time = 10 ms";
    experiment = new SmallExperiment(temporary.resolve("e"), durations);
    directory = ExperimentDirectory.local(experiment.file(""), ConfigLoader.loadOrDrawSeed(experiment.file("")));
    experiment.init(TargetSources.of(new TargetSource.Activity.Rates(new TargetSource.Sigma.Given(0.3), true), rates));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "w0Index.h5", "w0Weights.h5", "wpIndexIn.h5", "wpWeightIn.h5", "X_stim.h5", "utarg.h5", "rates.h5", "init.h5", "param.json"
      })
  void shouldBeUsableOrRefusedWithAClearMessage(String name) throws IOException {
    Path file = experiment.file(name);
    byte[] whole = Files.readAllBytes(file);
    use(name, "as it is");
    Files.delete(file);
    use(name, "missing");
    Files.createDirectory(file);
    use(name, "a folder");
    Files.delete(file);
    for (Path other : otherFiles()) {
      Files.copy(other, file);
      use(name, "a copy of " + other.getFileName());
      Files.delete(file);
    }
    SplittableRandom random = new SplittableRandom(name.hashCode());
    for (int i = 0; i < 6; i++) {
      Files.write(file, Arrays.copyOf(whole, i == 0 ? 0 : random.nextInt(whole.length)));
      use(name, "cut off");
      byte[] changed = whole.clone();
      changed[random.nextInt(i < 4 ? Math.min(600, whole.length) : whole.length)] ^= (byte) (1 << random.nextInt(8));
      Files.write(file, changed);
      use(name, "with a flipped bit, " + i);
    }
    Files.write(file, whole);
    if (name.endsWith(".h5")) {
      editDatasets(name, whole);
    }
    assertThat(failures).isEmpty();
  }

  private void editDatasets(String name, byte[] whole) throws IOException {
    Path file = experiment.file(name);
    for (String dataset : new EditedFile(file).names()) {
      new EditedFile(file).remove(dataset).put("other", new int[1], 1).save();
      use(name, "without " + dataset);
      for (double number : UNUSUAL_VALUES) {
        Files.write(file, whole);
        EditedFile edited = new EditedFile(file);
        Object numbers = edited.numbers(dataset);
        set(numbers, Array.getLength(numbers) / 2, number);
        edited.save();
        use(name, number + " in " + dataset);
      }
      Files.write(file, whole);
      int length = Array.getLength(new EditedFile(file).numbers(dataset));
      for (int count : new int[] {0, length - 1, 2 * length}) {
        new EditedFile(file).put(dataset, new int[count], count).save();
        use(name, dataset + " of " + count + " whole numbers");
        new EditedFile(file).put(dataset, new float[count * NEURONS], count, 1, NEURONS).save();
        use(name, dataset + " of " + count + " conditions");
      }
      Files.write(file, whole);
    }
    for (String attribute : new EditedFile(file).attributes()) {
      for (double number : UNUSUAL_VALUES) {
        new EditedFile(file).attribute(attribute, number).save();
        use(name, attribute + " = " + number);
      }
      Files.write(file, whole);
    }
  }

  private static void set(Object numbers, int place, double number) {
    switch (numbers) {
      case int[] values -> values[place] = (int) number;
      case float[] values -> values[place] = (float) number;
      case double[] values -> values[place] = number;
      default -> throw new IllegalArgumentException();
    }
  }

  /** Reads all files and trains for one loop. Records a failure if an unexpected exception is thrown or the message is unclear. */
  private void use(String name, String edit) {
    try {
      Experiment read = Experiment.read(directory);
      TargetRates.of(directory.path(), read, Stream.of(read), new int[] {0, 50});
      NetworkTrainer.open(directory, List.of(new NeuronRange(0, NEURONS)), 1, null)
          .run(0, new PlannedLoop(1, read.tasks().size() - 1, true, 0));
    } catch (ConfigException | DataFileException e) {
      if (!e.getMessage().contains(experiment.file("").toString()) || e.getMessage().contains("\n")) {
        failures.add(name + ", " + edit + ": " + e.getMessage());
      }
    } catch (DivergenceException _) {
      // valid but large numbers may let the training diverge
    } catch (RuntimeException | Error e) {
      failures.add(name + ", " + edit + ": " + e + " at " + e.getStackTrace()[0]);
    }
  }

  private List<Path> otherFiles() throws IOException {
    try (Stream<Path> files = Files.list(experiment.file(""))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }
}

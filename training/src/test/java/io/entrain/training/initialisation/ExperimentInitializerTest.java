package io.entrain.training.initialisation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.TargetSource;
import io.entrain.recordings.TargetSource.Activity;
import io.entrain.training.SmallExperiment;
import io.entrain.training.targets.TargetSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Initialises a directory repeatedly. */
class ExperimentInitializerTest {
  private static final Activity RATES = new Activity.Rates(new TargetSource.Sigma.Given(0.3), true);

  @TempDir
  Path directory;

  /** The invalid currents are only detected after all other files are written. */
  @Test
  void shouldKeepTheOldInitialisationIfItFails() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory, "").init(targets("rates", 5, RATES));
    Map<String, Integer> before = files();
    assertThatThrownBy(() -> experiment.init(targets("huge", 1e39, new Activity.Currents()))).isInstanceOf(ConfigException.class);
    before.put("huge", files().get("huge"));
    assertThat(files()).isEqualTo(before).containsKey("rates.h5");
    assertThat(experiment.train(1, null, 1)).hasSize(1);
  }

  @Test
  void shouldDeleteAllOldFilesIfItSucceeds() throws IOException {
    new SmallExperiment(directory, "").init(targets("rates", 5, RATES));
    new SmallExperiment(directory, "K = 0, sig = 0.6").init();
    assertThat(files().keySet())
        .containsExactly(
            "X_stim.h5", "entrain.conf", "experiment.id", "init.h5", "param.json", "rates", "utarg.h5", "wpIndexIn.h5", "wpWeightIn.h5");
  }

  /** Simulates a crash after all files were written, but before they were moved into place. */
  @Test
  void shouldCompleteAnInitialisationThatWasInterruptedWhileFilesWereMoved() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory, "").init();
    Path complete = Files.createDirectory(directory.resolve(".init.complete"));
    for (String name : List.of("init.h5", "param.json", "utarg.h5", "w0Index.h5")) {
      Files.move(directory.resolve(name), complete.resolve(name));
    }
    assertThat(experiment.train(1, null, 1)).hasSize(1);
    assertThat(complete).doesNotExist();
  }

  private TargetSource targets(String name, double value, Activity activity) {
    double[] values = new double[20 * 100];
    Arrays.fill(values, value);
    Path file = directory.resolve(name);
    new Hdf5Writer(FileHeader.current("")).doubles("x", values, 20, 100).write(file);
    return TargetSources.of(activity, file);
  }

  /** Names and hashes of all files except the lock. */
  private Map<String, Integer> files() throws IOException {
    Map<String, Integer> content = new TreeMap<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        content.put(file.getFileName().toString(), Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    content.remove("run.lock");
    return content;
  }
}

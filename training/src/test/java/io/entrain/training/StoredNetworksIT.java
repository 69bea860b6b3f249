package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.Directories;
import io.entrain.network.NeuronRange;
import io.entrain.training.TrainOptions.Patience;
import io.entrain.training.TrainOptions.ValidationInterval;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentGenerator;
import io.entrain.training.initialisation.InitOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Continues data directories that earlier releases wrote. {@code store.sh} beside them says how they were made. */
class StoredNetworksIT {
  private static final Path STORED = Path.of("src/test/resources/releases");

  @TempDir
  Path directory;

  static List<Path> directories() throws IOException {
    try (Stream<Path> files = Files.list(STORED)) {
      return files.filter(file -> file.toString().matches(".*-(default|validated|plugins|halved)\\.zip")).sorted().toList();
    }
  }

  private void unpack(Path archive) throws IOException {
    try (InputStream file = Files.newInputStream(archive);
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Files.copy(zip, directory.resolve(entry.getName()));
      }
    }
  }

  /** The wiring plugin of {@code halved} calls a constructor that no longer exists, which training must not need. */
  @ParameterizedTest
  @MethodSource("directories")
  void shouldTrainOnWithTheSameResults(Path archive) throws IOException {
    unpack(archive);
    List<String> loops = new ArrayList<>();
    TrainOptions options = TrainOptions.ofLoops(3).from(new RestorePoint.Latest());
    for (LoopSummary loop : LocalExperiment.open(directory).train(options, 1, new TrainingListener() {})) {
      loops.add("%d,%d,%016x".formatted(loop.loop(), loop.task() + 1, loop.digest()));
    }
    assertThat(loops).isEqualTo(Files.readAllLines(directory.resolve("expected.csv")));
  }

  /** The explained variance of 9c1aea20 and later releases has the present definition, that of 8d5e3e20 another. */
  @ParameterizedTest
  @CsvSource({"8d5e3e20, 4", "9c1aea20, 1", "3b7f51d1, 1", "b5276534, 1", "8520b745, 1", "98a61585, 1", "8458bc76, 1", "f088561d, 1",
    "903ac2aa, 1"})
  void shouldCompareOnlyValidationsOfTheSameDefinition(String release, int firstComparable) throws IOException {
    unpack(STORED.resolve(release + "-validated.zip"));
    List<LoopSummary> before = LearningCurveFile.read(directory);
    TrainOptions options =
        new TrainOptions(3, 1, true, new RestorePoint.Latest(), Duration.ofHours(1), 0, new ValidationInterval(1, 2), new Patience(2, 0));
    LocalExperiment network = LocalExperiment.open(directory);
    List<LoopSummary> trained = network.train(options, 1, new TrainingListener() {});
    List<LoopSummary> comparable =
        Stream.concat(before.stream(), trained.stream()).filter(loop -> loop.loop() >= firstComparable).toList();
    int best = comparable.stream().max(Comparator.comparingDouble(loop -> loop.validation().explained().mean())).orElseThrow().loop();
    assertThat(new CheckpointStore(directory, network.config().digest()).best(_ -> {}).orElseThrow().loop()).isEqualTo(best);
    assertThat(trained).hasSize(Math.min(3, best + 2 - 3));
  }

  /** A large stimulus is not stored, so its generator must give the same values in all releases. */
  @Test
  void shouldDrawTheStimulusThatWasStored() throws IOException {
    unpack(STORED.resolve("903ac2aa-default.zip"));
    ExperimentDirectory opened = ExperimentDirectory.open(directory);
    Experiment stored = Experiment.read(opened);
    NeuronRange all = new NeuronRange(0, stored.model().neurons());
    ExperimentGenerator generator = new ExperimentGenerator(stored.config(), all, opened.plugins(), ProgressListener.NONE);
    assertThat(generator.stimulus(1, Long.MAX_VALUE).getFirst().digest(0)).isEqualTo(stored.tasks().getFirst().stimulus().digest(0));
  }

  @Test
  void shouldCompileAndCallTheDocumentedPluginsInANewDirectory() throws IOException {
    unpack(STORED.resolve("903ac2aa-plugins.zip"));
    Path renewed = Files.createDirectory(directory.resolve("new"));
    for (String name : Directories.names(directory)) {
      if (name.endsWith(".java") || name.equals("entrain.conf")) {
        Files.copy(directory.resolve(name), renewed.resolve(name));
      }
    }
    LocalExperiment.open(renewed).init(new InitOptions(1, null, 1), ProgressListener.NONE);
    assertThat(LocalExperiment.open(renewed).train(TrainOptions.ofLoops(1), 1, new TrainingListener() {})).hasSize(1);
  }

  @ParameterizedTest
  @MethodSource("directories")
  void shouldTestTheNetwork(Path archive) throws IOException {
    unpack(archive);
    assertThat(LocalExperiment.open(directory).test(new TestOptions(1, null, null, 1), ProgressListener.NONE).checkpointLoop())
        .isEqualTo(3);
  }
}

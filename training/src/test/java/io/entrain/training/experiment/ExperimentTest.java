package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.network.NeuronRange;
import io.entrain.training.LocalExperiment;
import io.entrain.training.SmallExperiment;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.initialisation.WiringOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExperimentTest {
  private static final NeuronRange ALL = new NeuronRange(0, 100);

  @TempDir
  Path path;

  @ParameterizedTest
  @ValueSource(strings = {"", "K = 0, sig = 0.6", "FloatPrecision = float64"})
  void shouldHaveTheSumOfTheDigestsOfItsParts(String more) throws IOException {
    new SmallExperiment(path, more).init();
    ExperimentDigest parts = ExperimentDigest.NONE;
    for (NeuronRange range : ALL.split(3)) {
      parts = parts.plus(digest(range));
    }
    assertThat(parts).isEqualTo(digest(ALL)).isNotEqualTo(ExperimentDigest.NONE);
  }

  @Test
  void shouldHaveDigestsThatDoNotDependOnTheNumberFormat() throws IOException {
    SmallExperiment experiment = new SmallExperiment(path, "FloatPrecision = float64").init();
    EditedFile targets = new EditedFile(experiment.file("utarg.h5"));
    double[] values = IntStream.range(0, 20 * 100).mapToDouble(i -> i / 8.0).toArray();
    targets.put("utarg", values, 1, 20, 100).save();
    ExperimentDigest before = digest(ALL);
    float[] singles = new float[values.length];
    for (int i = 0; i < singles.length; i++) {
      singles[i] = (float) values[i];
    }
    singles[0] = -0f;
    targets.put("utarg", singles, 1, 20, 100).put("another", new int[] {1}, 1).save();
    assertThat(digest(ALL)).isEqualTo(before);
  }

  /** The stimulus of this test has 330 rows, which are drawn 64 at a time. */
  @ParameterizedTest
  @ValueSource(strings = {"", "FloatPrecision = float64"})
  void shouldGiveTheSameBitsIfTheStimulusIsNotStored(String more) throws IOException {
    SmallExperiment stored = new SmallExperiment(path.resolve("stored"), "stim_off = 63 ms\n" + more);
    LocalExperiment.open(stored.file("")).init(new InitOptions(2, null, 1), ProgressListener.NONE);
    SmallExperiment drawn = new SmallExperiment(path.resolve("drawn"), "stim_off = 63 ms\n" + more);
    LocalExperiment.open(drawn.file(""))
        .init(new InitOptions(2, null, null, 1, 0, NeuronChoice.ALL, WiringOptions.NONE, GivenSettings.NONE), ProgressListener.NONE);
    assertThat(drawn.file("X_stim.h5").toFile()).size().isLessThan(5000);
    assertThat(digest(path.resolve("drawn"), ALL)).isEqualTo(digest(path.resolve("stored"), ALL));
    List<Long> digests = SmallExperiment.digests(stored.train(3, null, 1));
    assertThat(SmallExperiment.digests(drawn.train(3, null, 2))).isEqualTo(digests);
  }

  /** The network has enough neurons for several threads to draw its stimulus. */
  private Path withStimulusLimit(String name, long bytes) throws IOException {
    SmallExperiment experiment = new SmallExperiment(path.resolve(name), "Ncells = 1100, K = 4, L = 2, train_duration = 20 ms");
    InitOptions options = new InitOptions(2, null, null, 1, bytes, NeuronChoice.ALL, WiringOptions.NONE, GivenSettings.NONE);
    LocalExperiment.open(experiment.file("")).init(options, ProgressListener.NONE);
    return path.resolve(name);
  }

  @Test
  void shouldDrawAStimulusAboveTheLimitOnceWithItsStoredValues() throws IOException {
    Path stored = withStimulusLimit("stored", StimulusFile.MAX_STORED_BYTES);
    Path drawn = withStimulusLimit("drawn", 1);
    assertThat(drawn.resolve("X_stim.h5").toFile()).size().isLessThan(5000);
    assertThat(Experiment.read(ExperimentDirectory.open(drawn)).tasks()).extracting(TaskTables::stimulus)
        .hasOnlyElementsOfType(TaskStimulus.Stored.class);
    for (NeuronRange range : List.of(new NeuronRange(0, 1100), new NeuronRange(32, 1090))) {
      assertThat(digest(drawn, range)).isEqualTo(digest(stored, range));
    }
  }

  @Test
  void shouldNotKeepTheStimulusInMemoryIfTheLimitIsZero() throws IOException {
    assertThat(Experiment.read(ExperimentDirectory.open(withStimulusLimit("drawn", 0))).tasks()).extracting(TaskTables::stimulus)
        .hasOnlyElementsOfType(TaskStimulus.Drawn.class);
  }

  @Test
  void shouldRefuseAStimulusThatIsBothStoredAndDrawn() throws IOException {
    Path drawn = withStimulusLimit("drawn", 1);
    new EditedFile(drawn.resolve("X_stim.h5")).put("X_stim", new float[1], 1, 1, 1).save();
    assertThatThrownBy(() -> digest(drawn, ALL)).hasMessageContaining("delete the attribute to use the dataset");
  }

  private ExperimentDigest digest(NeuronRange range) {
    return digest(path, range);
  }

  private static ExperimentDigest digest(Path path, NeuronRange range) {
    return Experiment.read(ExperimentDirectory.local(path, ConfigLoader.loadOrDrawSeed(path)), range).digest();
  }
}

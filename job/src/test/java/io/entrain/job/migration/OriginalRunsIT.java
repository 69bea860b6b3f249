package io.entrain.job.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.recordings.RecordedTableReader;
import io.entrain.recordings.RecordedTables;
import io.entrain.recordings.TargetSource;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.LocalExperiment;
import io.entrain.training.LoopSummary;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingListener;
import io.entrain.training.checkpoint.RestorePoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports directories that TrainSpikingNet.jl wrote; the README in the resources describes them. */
class OriginalRunsIT {
  @TempDir
  Path folder;

  private final List<String> notes = new ArrayList<>();

  private OriginalImport.Imported run(Path source, String name, OriginalImport.Options options) {
    return new OriginalImport(source, folder.resolve(name), 1, notes::add).run(options);
  }

  private double[] table(String directory, String name) {
    try (Hdf5File file = Hdf5File.open(folder.resolve(directory).resolve(name + "-ckpt4.h5"))) {
      return file.doubles(name + "/values");
    }
  }

  /** Imports checkpoint 2 and trains two loops. */
  private void continueRun(Path source, String name, String... settings) {
    run(source, name, new OriginalImport.Options("2", List.of(settings), false));
    LocalExperiment.open(folder.resolve(name)).train(TrainOptions.ofLoops(2).from(new RestorePoint.Latest()), 1, new TrainingListener() {});
  }

  @ParameterizedTest
  @CsvSource({"release-exact, RELEASE, original, 5.272727273856967", "master-exact, MASTER, balanced, 5.09623203465566"})
  void shouldLearnTheWeightsOfTheOriginal(String name, OriginalVersion version, String otherRule, double firstWeight) {
    Path source = OriginalImportTest.original(name);
    assertThat(run(source, "expected", OriginalImport.Options.DEFAULT))
        .isEqualTo(new OriginalImport.Imported(4, true, version, version.rule()));
    assertThat(table("expected", "wpWeightIn")).hasSize(320).startsWith(firstWeight);

    continueRun(source, "same");
    assertThat(table("same", "wpWeightIn")).containsExactly(table("expected", "wpWeightIn"), within(1e-10));
    assertThat(table("same", "P")).containsExactly(table("expected", "P"), within(1e-10));
    assertThat(notes).noneMatch(note -> note.contains("not translated") || note.contains("learning rule"));

    continueRun(source, "other", "learning = " + otherRule);
    assertThat(table("other", "wpWeightIn")[0]).isNotCloseTo(firstWeight, within(1e-4));
    assertThat(notes).anyMatch(note -> note.endsWith("learning rule than the run had, which was learning = " + version.learning()));
  }

  @Test
  void shouldConvertUnitsAndKeepTheLearningCurve() {
    run(OriginalImportTest.original("release-units"), "data", OriginalImport.Options.DEFAULT);

    ExperimentConfig config = ConfigLoader.load(folder.resolve("data")).experiment();
    assertThat(config.time().dtMs()).isEqualTo(0.1);
    assertThat(config.time().stimulusRows()).isEqualTo(100);
    assertThat(config.dynamics().cell()).isInstanceOf(LifConfig.class);
    assertThat(LearningCurveFile.read(folder.resolve("data"))).extracting(LoopSummary::loop, LoopSummary::rateHz)
        .containsExactly(tuple(1, 31.0), tuple(2, 32.25), tuple(3, 31.25));
  }

  @Test
  void shouldReadTargetsWithUnits() {
    Path source = OriginalImportTest.original("release-units");
    run(source, "data", OriginalImport.Options.DEFAULT);

    RecordedTables tables =
        RecordedTableReader.read(
            new TargetSource(
                new TargetSource.Activity.Currents(), List.of(source.resolve("utarg.jld2")), Optional.empty(), Optional.empty(),
                Optional.empty(), Optional.empty()),
            10, 40);
    try (Hdf5File imported = Hdf5File.open(folder.resolve("data/utarg.h5"))) {
      assertThat(tables.tables()[0]).containsExactly(imported.doubles("utarg"), within(1e-6));
    }
  }

  @Test
  void shouldLowerEachTargetByAConstant() {
    Path source = OriginalImportTest.original("release-exact");
    run(source, "kept", OriginalImport.Options.DEFAULT);
    assertThat(notes).singleElement().asString().contains("get worse", "`lower_targets`");
    run(source, "lowered", new OriginalImport.Options(null, List.of(), true));
    assertThat(notes).hasSize(1);

    try (Hdf5File kept = Hdf5File.open(folder.resolve("kept/utarg.h5"));
        Hdf5File lowered = Hdf5File.open(folder.resolve("lowered/utarg.h5"))) {
      double[] before = kept.doubles("utarg");
      double[] after = lowered.doubles("utarg");
      assertThat(after).isNotEqualTo(before);
      for (int i = 0; i < after.length; i++) {
        assertThat(before[i] - after[i]).isCloseTo(before[i % 40] - after[i % 40], within(1e-12));
      }
    }
  }

  @Test
  void shouldCreateTheSameKindOfNetworkFromParametersAlone() throws IOException {
    Path source = Files.createDirectory(folder.resolve("old"));
    Files.copy(OriginalImportTest.original("release-units/param.jld2"), source.resolve("param.jld2"));

    assertThat(run(source, "data", OriginalImport.Options.DEFAULT).initialised()).isFalse();

    ExperimentConfig config = ConfigLoader.load(folder.resolve("data")).experiment();
    assertThat(config.generators().stimulus().number("b")).isCloseTo(1 / 20.0, within(1e-12));
    assertThat(config.generators().stimulus().number("sig")).isCloseTo(0.2, within(1e-12));
    assertThat(notes).isEmpty();
  }

  @Test
  void shouldRefuseTruncatedAndForeignFilesByName() throws IOException {
    List<String> needed =
        List.of("param", "w0Index", "w0Weights", "wpIndexIn", "wpWeightIn", "X_stim", "utarg", "wpWeightIn-ckpt4", "P-ckpt4");
    Path source = Files.createDirectory(folder.resolve("old"));
    for (String name : needed) {
      Files.copy(OriginalImportTest.original("release-exact/" + name + ".jld2"), source.resolve(name + ".jld2"));
    }
    SplittableRandom random = new SplittableRandom(1);
    for (int attempt = 0; attempt < 5 * needed.size(); attempt++) {
      Path file = source.resolve(needed.get(attempt % needed.size()) + ".jld2");
      byte[] whole = Files.readAllBytes(file);
      Files.write(file, switch (attempt / needed.size()) {
        case 0 -> Files.readAllBytes(OriginalImportTest.original("release-exact/learning-curve.jld2"));
        case 1 -> random.ints(whole.length).mapToObj(Integer::toString).collect(Collectors.joining(",")).getBytes(StandardCharsets.UTF_8);
        default -> Arrays.copyOf(whole, random.nextInt(whole.length - 100));
      });

      assertThatThrownBy(() -> run(source, "data", OriginalImport.Options.DEFAULT)).as("attempt %d", attempt)
          .isInstanceOf(DataFileException.class).hasMessageStartingWith(file.toString()).message().hasSizeLessThan(500);
      assertThat(folder.resolve("data")).doesNotExist();
      Files.write(file, whole);
    }
  }

  @Test
  void shouldFailOnlyWithOwnErrorsIfBytesOfTheParametersAreWrong() throws IOException {
    byte[] whole = Files.readAllBytes(OriginalImportTest.original("release-units/param.jld2"));
    SplittableRandom random = new SplittableRandom(2);
    int refused = 0;
    for (int attempt = 0; attempt < 100; attempt++) {
      byte[] damaged = whole.clone();
      random.ints(3, 0, whole.length).forEach(at -> damaged[at] ^= (byte) (1 << (at % 8)));
      Files.write(folder.resolve("param.jld2"), damaged);
      try {
        ParameterTranslation.of(OriginalParameters.read(folder).orElseThrow(), true).text(List.of());
      } catch (DataFileException | ConfigException e) {
        assertThat(e).hasMessageStartingWith(folder.resolve("param.jld2").toString());
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(30);
  }
}

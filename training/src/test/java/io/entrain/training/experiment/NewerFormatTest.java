package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.SmallExperiment;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.metrics.TestResultsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that a newer release wrote are refused by name, and not misread or replaced. */
class NewerFormatTest {
  @TempDir
  static Path directory;
  private static SmallExperiment experiment;

  @BeforeAll
  static void train() throws IOException {
    experiment = new SmallExperiment(directory, "").init();
    experiment.train(1, null, 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "init.h5", "utarg.h5", "X_stim.h5", "w0Index.h5", "w0Weights.h5", "wpIndexIn.h5", "wpWeightIn.h5", "learning-curve.h5"
      })
  void shouldRefuseEachFileOfADataDirectory(String name) throws IOException {
    Path file = experiment.file(name);
    Path original = Files.copy(file, directory.resolve("original"), StandardCopyOption.REPLACE_EXISTING);
    new Hdf5Writer(new FileHeader(2, 0, "")).write(file);
    try {
      assertThatThrownBy(() -> experiment.train(1, new RestorePoint.Latest(), 1))
          .isInstanceOf(DataFileException.class)
          .hasMessageContaining(name)
          .hasMessageContaining("format_version is 2: this release reads version 1; a newer one wrote the file");
    } finally {
      Files.move(original, file, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  @Test
  void shouldReadTheTestsOfThisReleaseOnly() {
    Path file = directory.resolve("test.h5");
    new Hdf5Writer(new FileHeader(2, 0, "")).write(file);
    assertThatThrownBy(() -> TestResultsFile.read(file)).hasMessageContaining("format_version is 2");
  }
}

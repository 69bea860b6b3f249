package io.entrain.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.perturbation.ChangedRates;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.training.metrics.RecordedUnits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgreementTest {
  @TempDir
  Path folder;

  @Test
  void shouldReadTheEffectsOfPerturbationsWithoutThePerturbedNeurons() throws IOException {
    Files.createDirectories(folder.resolve("perturbations"));
    new Hdf5Writer(FileHeader.current(""))
        .ints("neurons", new int[] {1})
        .array("change_hz", new double[][][] {{{1, 9, 3}, {5, 9, 7}}})
        .array("change_error_hz", new double[][][] {{{1, 0, 1}, {1, 0, 1}}})
        .write(folder.resolve("perturbations/silenced.h5"));
    Map<String, ChangedRates> effects = PerturbationResultsFile.changedRates(folder, RecordedUnits.of(3, 0), _ -> true);
    assertThat(effects).containsOnlyKeys("silenced");
    assertThat(effects.get("silenced").changes()).containsExactly(1, Double.NaN, 3, 5, Double.NaN, 7);
    assertThat(effects.get("silenced").reliability()).isCloseTo(1 - 1 / 5.0, within(1e-12));
  }

  @Test
  void shouldFindNoEffectsIfNothingWasPerturbed() {
    assertThat(PerturbationResultsFile.changedRates(folder, RecordedUnits.of(3, 0), _ -> true)).isEmpty();
  }
}

package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.training.checkpoint.ExperimentDigest;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangePenaltyFileTest {
  private static final double[][] MATRIX = {{2, 0, 1}, {0, 0, 0}, {1, 0, 3}};
  private static final double[][] UPPER = {{2, 1}, {}, {3}};
  private static final ChangePenalty SPARSE = new ChangePenalty(new SparseMatrix(new int[][] {{0, 2}, {}, {2}}, UPPER));

  @TempDir
  Path folder;

  private Hdf5File written(ChangePenalty penalty) {
    Path path = folder.resolve("wpPenalty.h5");
    ChangePenaltyFile.add(new Hdf5Writer(FileHeader.current("0123456789abcdef")), penalty).write(path);
    return Hdf5File.open(path);
  }

  @Test
  void shouldReadAMatrixAndKeepItsDigestWhenItIsWrittenAgain() {
    Path path = folder.resolve("matrix.h5");
    new Hdf5Writer(FileHeader.current("0123456789abcdef")).array("wpPenalty", MATRIX).write(path);
    try (Hdf5File matrix = Hdf5File.open(path); Hdf5File copy = written(ChangePenaltyFile.read(matrix, 3))) {
      ChangePenalty read = ChangePenaltyFile.read(copy, 3);
      assertThat(read.matrix()).isDeepEqualTo(MATRIX);
      assertThat(ExperimentDigest.of(7, read.elements())).isEqualTo(ExperimentDigest.of(7, SparseMatrix.dense(MATRIX)));
    }
  }

  @Test
  void shouldReadASparsePenaltyAsItWasWritten() {
    try (Hdf5File file = written(SPARSE)) {
      ChangePenalty read = ChangePenaltyFile.read(file, 3);
      assertThat(read.elements().values()).isDeepEqualTo(UPPER);
      assertThat(read.matrix()).isDeepEqualTo(MATRIX);
    }
  }

  @Test
  void shouldRefuseASparsePenaltyOfAnotherNetwork() {
    try (Hdf5File file = written(SPARSE)) {
      assertThatThrownBy(() -> ChangePenaltyFile.read(file, 4)).isInstanceOf(DataFileException.class).hasMessageContaining("4 rows");
    }
  }

  @Test
  void shouldRefuseColumnsThatDoNotAscend() {
    try (Hdf5File file = written(new ChangePenalty(new SparseMatrix(new int[][] {{2, 0}, {}, {2}}, UPPER)))) {
      assertThatThrownBy(() -> ChangePenaltyFile.read(file, 3)).isInstanceOf(DataFileException.class).hasMessageContaining("ascending");
    }
  }

  @Test
  void shouldGiveADensePenaltyTheDigestOfATableWithItsRows() {
    NeuronTable table = new NeuronTable(new NeuronRange(0, 3), Arrays.stream(MATRIX).map(RealArray.Float64::new).toArray(RealArray[]::new));
    assertThat(ExperimentDigest.of(7, SparseMatrix.dense(MATRIX))).isEqualTo(ExperimentDigest.of(7, table));
  }

  @Test
  void shouldKeepTheFactorOfFeedForwardWeightsAndRefuseAnInvalidOne() {
    try (Hdf5File file = written(new ChangePenalty(SPARSE.elements(), 5000))) {
      assertThat(ChangePenaltyFile.read(file, 3).feedForwardFactor()).isEqualTo(5000);
    }
    try (Hdf5File file = written(new ChangePenalty(SPARSE.elements(), 0))) {
      assertThatThrownBy(() -> ChangePenaltyFile.read(file, 3)).hasMessageContaining("feedforward_factor = 0");
    }
  }
}

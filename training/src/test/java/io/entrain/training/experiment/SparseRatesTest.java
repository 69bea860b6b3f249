package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.input.SparseRates;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.training.checkpoint.ExperimentDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sparse rates are compared with the dense tables of the same generator. */
class SparseRatesTest {
  private static final int ROWS = 2501;
  private static final int NEURONS = 30;

  @TempDir
  Path directory;

  /** A neuron fires in one of several tasks, for a random period that has a pause in each seventh row. */
  private static TableWriter.Generator generator(int tasks, int periodRows) {
    return (task, neuron, rows) -> {
      SplittableRandom random = new SplittableRandom(neuron);
      int first = random.nextInt(ROWS - periodRows + 1);
      for (int row = first; neuron % tasks == task && row < first + periodRows; row++) {
        rows[row] = row % 7 == 3 ? 0 : random.nextDouble(400);
      }
    };
  }

  private static List<SparseRates> tables(int tasks, int periodRows, Precision precision) {
    List<SparseRates> tables = new ArrayList<>();
    for (int each = 0; each < tasks; each++) {
      int task = each;
      tables.add(SparseRates.ofColumns(NEURONS, ROWS, precision, (rows, neuron) -> generator(tasks, periodRows).draw(task, neuron, rows)));
    }
    return tables;
  }

  private Path written(List<SparseRates> tables) {
    Path file = directory.resolve("rateX.h5");
    InputRatesFile.add(new Hdf5Writer(FileHeader.current("abc")), tables).write(file);
    return file;
  }

  /** Checkpoints have the digest, so it must not depend on how the rates are held. */
  @ParameterizedTest
  @CsvSource({"3, 400, FLOAT32", "3, 400, FLOAT64", "1, 2501, FLOAT32", "2, 0, FLOAT32"})
  void shouldStoreAndDigestTheValuesOfTheDenseTable(int tasks, int periodRows, Precision precision) {
    try (Hdf5File file = Hdf5File.open(written(tables(tasks, periodRows, precision)))) {
      double[][][] stored = file.array(double[][][].class, "rateX", tasks, ROWS, NEURONS);
      List<SparseRates> read = InputRatesFile.read(file.dataset("rateX"), precision);
      for (int task = 0; task < tasks; task++) {
        NeuronTable dense = TableWriter.draw(generator(tasks, periodRows), task, ROWS, new NeuronRange(0, NEURONS), precision, () -> {});
        double[][] expected = new double[ROWS][NEURONS];
        double[][] held = new double[ROWS][NEURONS];
        for (int row = 0; row < ROWS; row++) {
          for (int neuron = 0; neuron < NEURONS; neuron++) {
            expected[row][neuron] = dense.get(row, neuron);
            held[row][neuron] = read.get(task).get(row, neuron);
          }
        }
        assertThat(stored[task]).isEqualTo(expected);
        assertThat(held).isEqualTo(expected);
        assertThat(ExperimentDigest.of(5, read.get(task))).isEqualTo(ExperimentDigest.of(5, dense))
            .isEqualTo(ExperimentDigest.of(5, read.get(task).toTable()));
      }
    }
  }

  @Test
  void shouldNeedNoMoreRoomIfTheSameResponsesAreSpreadOverMoreConditions() throws IOException {
    List<SparseRates> few = tables(2, 400, Precision.FLOAT32);
    List<SparseRates> many = tables(NEURONS, 400, Precision.FLOAT32);
    assertThat(held(many)).isEqualTo(held(few)).isBetween(NEURONS * 340, NEURONS * 345);
    long bytes = Files.size(written(few));
    assertThat(Files.size(written(many))).isEqualTo(bytes).isLessThan(2L * Float.BYTES * held(few));
  }

  private static int held(List<SparseRates> tables) {
    return tables.stream().flatMap(table -> Arrays.stream(table.rows())).mapToInt(row -> row.ratesHz().length()).sum();
  }
}

package io.entrain.training.targets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.ConfigException;
import io.entrain.config.DatasetReference;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.RecordedTableReader;
import io.entrain.recordings.RecordedTables;
import io.entrain.recordings.TargetSource;
import io.entrain.recordings.TargetSource.Activity;
import io.entrain.recordings.TargetSource.Rows;
import io.entrain.recordings.TargetSource.Sigma;
import io.entrain.recordings.TargetSource.TimeAxis;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordedTableReaderTest {
  @TempDir
  Path directory;

  /** Reads firing rates. Everything that a test does not set has its default. */
  private record Reading(TargetSource source) {
    static Reading of(Path... files) {
      return new Reading(TargetSources.of(new Activity.Rates(new Sigma.Measured(), true), files));
    }

    Reading currents() {
      return with(new Activity.Currents(), source.dataset(), source.timeAxis(), source.rows(), source.neuronMap());
    }

    Reading dataset(String name) {
      return with(source.activity(), Optional.of(name), source.timeAxis(), source.rows(), source.neuronMap());
    }

    Reading axis(TimeAxis axis) {
      return with(source.activity(), source.dataset(), Optional.of(axis), source.rows(), source.neuronMap());
    }

    Reading rows(int first, int last) {
      return with(source.activity(), source.dataset(), source.timeAxis(), Optional.of(new Rows(first, last)), source.neuronMap());
    }

    Reading map(Path file) {
      Optional<DatasetReference> map = Optional.of(new DatasetReference(file, "/map"));
      return with(source.activity(), source.dataset(), source.timeAxis(), source.rows(), map);
    }

    private Reading with(
        Activity activity, Optional<String> dataset, Optional<TimeAxis> axis, Optional<Rows> rows, Optional<DatasetReference> map) {
      return new Reading(new TargetSource(activity, source.files(), dataset, axis, rows, map));
    }

    RecordedTables read(int rows, int neurons) {
      return RecordedTableReader.read(source, rows, neurons);
    }
  }

  /** Rates and currents of 24 cells in two conditions, with one row more than the network learns. */
  private Path recorded() {
    Path file = directory.resolve("recorded.h5");
    double[][] right = table(101, 24);
    Arrays.fill(right[1], 7);
    new Hdf5Writer(FileHeader.current("")).array("rates", new double[][][] {table(101, 24), right})
        .array("currents", new double[2][101][24]).doubles("sigma", new double[24]).write(file);
    return file;
  }

  private static Path resource(String name) {
    try {
      return Path.of(RecordedTableReaderTest.class.getResource(name).toURI());
    } catch (URISyntaxException e) {
      throw new AssertionError(e);
    }
  }

  /** A table with the value 100 r + c in row r and column c. */
  private static double[][] table(int rows, int columns) {
    double[][] table = new double[rows][columns];
    for (int row = 0; row < rows; row++) {
      for (int column = 0; column < columns; column++) {
        table[row][column] = 100 * row + column;
      }
    }
    return table;
  }

  private static double[][] transposed(double[][] table) {
    double[][] transposed = new double[table[0].length][table.length];
    for (int i = 0; i < table.length; i++) {
      for (int j = 0; j < table[0].length; j++) {
        transposed[j][i] = table[i][j];
      }
    }
    return transposed;
  }

  private Path write(String name, Object table) {
    Path file = directory.resolve(name);
    new Hdf5Writer(FileHeader.current("")).array("rates", table).write(file);
    return file;
  }

  private Path map(int... columns) {
    Path file = directory.resolve("map.h5");
    new Hdf5Writer(FileHeader.current("")).ints("map", columns).write(file);
    return file;
  }

  private static void assertRefused(ThrowingCallable reading, String message) {
    assertThatThrownBy(reading).isInstanceOf(DataFileException.class).hasMessage(message);
  }

  @Test
  void shouldReadBothConditionsOfRecordedCells() {
    RecordedTables left = Reading.of(recorded()).dataset("rates").rows(0, 99).read(100, 24);
    assertThat(left.tasks()).isEqualTo(2);
    assertThat(left.columns()).isEqualTo(24);
    assertThat(left.notes()).isEmpty();
    assertThat(Arrays.stream(left.tables()[0]).average().orElseThrow()).isCloseTo(100 * 49.5 + 11.5, within(1e-9));
    RecordedTables shifted = Reading.of(recorded()).dataset("/rates").rows(1, 100).read(100, 24);
    assertThat(shifted.value(1, 0, 5)).isEqualTo(left.value(1, 1, 5)).isEqualTo(7);
  }

  @Test
  void shouldFindTheTimeAxisFromTheSizes() {
    double[][] table = table(5, 3);
    RecordedTables timeFirst = Reading.of(write("first.h5", table)).read(5, 3);
    RecordedTables timeLast = Reading.of(write("last.h5", transposed(table))).read(5, 3);
    assertThat(timeFirst.value(0, 4, 2)).isEqualTo(402);
    assertThat(timeLast.tables()).isEqualTo(timeFirst.tables());
  }

  @Test
  void shouldTakeOneTaskFromEachFileInOrder() {
    double[][] right = table(5, 3);
    right[0][0] = 77;
    RecordedTables tables = Reading.of(write("left.h5", table(5, 3)), write("right.h5", transposed(right))).read(5, 3);
    assertThat(tables.tasks()).isEqualTo(2);
    assertThat(tables.value(0, 0, 0)).isZero();
    assertThat(tables.value(1, 0, 0)).isEqualTo(77);
  }

  @Test
  void shouldReadTheChosenRowsForBothTimeAxes() {
    RecordedTables first = Reading.of(write("first.h5", new double[][][] {table(6, 3), table(6, 3)})).rows(1, 4).read(4, 3);
    RecordedTables last = Reading.of(write("last.h5", transposed(table(6, 3)))).rows(1, 4).read(4, 3);
    assertThat(first.tables()[1]).containsExactly(100, 101, 102, 200, 201, 202, 300, 301, 302, 400, 401, 402);
    assertThat(last.tables()[0]).isEqualTo(first.tables()[0]);
    assertThat(first.value(1, 2, 0)).isEqualTo(300);
  }

  @Test
  void shouldMapNeuronsToColumns() {
    RecordedTables tables = Reading.of(write("rates.h5", table(5, 3))).map(map(2, -1, 0, -1)).read(5, 4);
    assertThat(tables.columnOfNeuron()).containsExactly(2, -1, 0, -1);
    assertThat(tables.columns()).isEqualTo(3);
  }

  @Test
  void shouldNotCropRows() {
    Path file = write("rates.h5", table(101, 7));
    assertRefused(
        () -> Reading.of(file).read(100, 7),
        file + ": dataset /rates (101 x 7) has 101 rows: needs 100 rows (train_duration / learn_every); "
            + "choose them, for instance with --rows 0:99");
    assertRefused(
        () -> Reading.of(file).read(200, 7),
        file + ": dataset /rates (101 x 7) has 101 rows: needs 200 rows (train_duration / learn_every)");
    assertRefused(
        () -> Reading.of(file).rows(50, 149).read(100, 7),
        file + ": dataset /rates (101 x 7) has 101 rows: needs rows 50 to 149 (counted from 0)");
  }

  @Test
  void shouldRefuseTheWrongNumberOfColumns() {
    Path file = write("rates.h5", table(5, 3));
    assertRefused(
        () -> Reading.of(file).read(5, 4),
        file + ": dataset /rates (5 x 3) has 3 columns: needs 4 columns, one per neuron; "
            + "to train only some neurons, use --neuron-map");
    assertRefused(
        () -> Reading.of(file).axis(TimeAxis.FIRST).map(map(7, -1)).read(5, 2),
        file + ": dataset /rates (5 x 3) has 3 columns: needs at least 8 columns for the neuron map");
    assertRefused(
        () -> Reading.of(file).read(50, 40),
        file + ": dataset /rates (5 x 3) has the wrong size: needs 50 rows (train_duration / learn_every) and 40 columns, one per neuron");
  }

  @Test
  void shouldAskForTheTimeAxisIfBothArePossible() {
    Path file = write("rates.h5", table(4, 4));
    assertRefused(
        () -> Reading.of(file).read(4, 4),
        file + ": dataset /rates (4 x 4) could have time on either axis: choose one with --time-axis first or --time-axis last");
    assertThat(Reading.of(file).axis(TimeAxis.FIRST).read(4, 4).value(0, 1, 0)).isEqualTo(100);
    assertThat(Reading.of(file).axis(TimeAxis.LAST).read(4, 4).value(0, 1, 0)).isEqualTo(1);
  }

  @Test
  void shouldRefuseFilesThatDoNotAgree() {
    Path one = write("one.h5", table(5, 3));
    Path two = write("two.h5", table(5, 4));
    assertRefused(
        () -> Reading.of(one, two).map(map(0)).read(5, 1), two + ": dataset /rates (5 x 4) has 4 columns: must have 3, like " + one);
    Path three = write("three.h5", new double[][][] {table(5, 3)});
    assertRefused(
        () -> Reading.of(one, three).read(5, 3),
        three + ": dataset /rates (1 x 5 x 3): must have 2 dimensions, because each file contains one condition");
  }

  @Test
  void shouldRefuseNanOnlyInColumnsThatAreUsed() {
    double[][] table = table(5, 3);
    table[2][1] = Double.NaN;
    Path file = write("rates.h5", table);
    assertRefused(
        () -> Reading.of(file).read(5, 3),
        file + ": dataset /rates (5 x 3) contains NaN in row 2, column 1 (counted from 0): targets must be numbers; "
            + "--neuron-map can exclude the column");
    assertThat(Reading.of(file).map(map(0, -1, 2)).read(5, 3).value(0, 2, 1)).isNaN();
  }

  @Test
  void shouldReportTheRowNumberOfTheFile() {
    double[][] table = table(6, 3);
    table[5][0] = Double.POSITIVE_INFINITY;
    Path file = write("rates.h5", new double[][][] {table(6, 3), table});
    assertRefused(
        () -> Reading.of(file).rows(2, 5).read(4, 3),
        file + ": dataset /rates (2 x 6 x 3), condition 2, contains Infinity in row 5, column 0 (counted from 0): targets must be finite");
  }

  @Test
  void shouldRefuseNegativeRatesButNotNegativeCurrents() {
    double[][] table = table(5, 3);
    table[0][0] = -0.5;
    Path file = write("rates.h5", table);
    assertRefused(
        () -> Reading.of(file).read(5, 3),
        file + ": dataset /rates (5 x 3) contains -0.5 in row 0, column 0 (counted from 0): rates must not be negative");
    assertThat(Reading.of(file).currents().read(5, 3).value(0, 0, 0)).isEqualTo(-0.5);
  }

  @Test
  void shouldNoteConstantColumns() {
    double[][] table = table(5, 3);
    for (double[] row : table) {
      row[1] = 0;
    }
    assertThat(Reading.of(write("rates.h5", table)).read(5, 3).notes())
        .containsExactly("condition 1: 1 column is constant and will have no correlation: 1 (counted from 0); columns are neurons");
  }

  @Test
  void shouldChooseTheOnlyTableOfAFile() {
    Path file = directory.resolve("jld.h5");
    new Hdf5Writer(FileHeader.current("")).array("Pyr", table(5, 3)).doubles("time", new double[5]).text("note", "x")
        .array("_creator/types", new int[2][2]).write(file);
    assertThat(Reading.of(file).read(5, 3).value(0, 4, 2)).isEqualTo(402);
  }

  /** Each file contains the numbers 1 to 8, and an unusual object next to the table. */
  @ParameterizedTest
  @ValueSource(
      strings = {"named-type.h5", "netcdf-bare-dimensions.nc", "preallocated-rows.h5", "matlab-vectors-beside.mat", "neighbours.h5"})
  void shouldReadTheTableDespiteUnusualObjectsInTheFile(String name) {
    assertThat(Reading.of(resource(name)).read(2, 4).tables()[0]).containsExactly(1, 2, 3, 4, 5, 6, 7, 8);
  }

  @Test
  void shouldReadADatasetInAFileWithUnreadableOnes() {
    Path file = resource("virtual-beside.h5");
    assertThat(Reading.of(file).dataset("u").read(2, 4).value(0, 1, 3)).isEqualTo(8);
    assertRefused(
        () -> Reading.of(file).read(2, 4),
        file + ": several datasets could be the targets: choose one with --dataset: /u (2 x 4), /raw (2 x 4)");
  }

  @Test
  void shouldNameAnUnsupportedCompression() {
    Path file = resource("blosc.h5");
    assertRefused(
        () -> Reading.of(file).read(2, 4),
        file + ": dataset /u: is compressed with Blosc (HDF5 filter 32001), which is not supported; "
            + "save it again without compression or with gzip, in the program that wrote it");
  }

  @Test
  void shouldAskForTheDatasetIfSeveralVectorsMatch() {
    Path file = directory.resolve("vectors.h5");
    new Hdf5Writer(FileHeader.current("")).array("rates", new double[5][1]).array("time", new double[5][1]).write(file);
    assertRefused(
        () -> Reading.of(file).read(5, 1),
        file + ": several datasets could be the targets: choose one with --dataset: /rates (5 x 1), /time (5 x 1)");
  }

  @Test
  void shouldListTheDatasetsIfThereIsNotExactlyOneTable() {
    Path recorded = recorded();
    assertRefused(
        () -> Reading.of(recorded).rows(0, 99).read(100, 24),
        recorded + ": several datasets could be the targets: choose one with --dataset: /currents (2 x 101 x 24), /rates (2 x 101 x 24)");
    Path file = directory.resolve("vectors.h5");
    new Hdf5Writer(FileHeader.current("")).doubles("time", new double[5]).write(file);
    assertRefused(() -> Reading.of(file).read(5, 3), file + ": no dataset of numbers with 2 or 3 dimensions: the file has /time (5)");
    Path empty = directory.resolve("empty.h5");
    new Hdf5Writer(FileHeader.current("")).write(empty);
    assertRefused(
        () -> Reading.of(empty).read(5, 3), empty + ": no dataset of numbers with 2 or 3 dimensions: the file has no datasets");
    assertRefused(
        () -> Reading.of(file).dataset("/time").read(5, 3),
        file + ": dataset /time (5): must have 2 dimensions (time and neurons) or 3 (conditions first)");
    assertRefused(() -> Reading.of(file).dataset("Pyr").read(5, 3), file + ": no dataset Pyr: the file has /time");
  }

  @Test
  void shouldSayWhyAFileCannotBeRead() throws IOException {
    Path mat = Files.writeString(directory.resolve("rates.mat"), "MATLAB 5.0 MAT-file, Platform: GLNXA64");
    assertRefused(() -> Reading.of(mat).read(5, 3), mat + ": cannot be read: is damaged: it ends too early");
    Path missing = directory.resolve("missing.h5");
    assertRefused(() -> Reading.of(missing).read(5, 3), missing + ": cannot be read: no such file or directory");
  }

  @Test
  void shouldRefuseTheWrongNumberOfChosenRows() {
    Path file = write("rates.h5", table(5, 3));
    assertThatThrownBy(() -> Reading.of(file).rows(0, 3).read(5, 3))
        .isInstanceOf(ConfigException.class)
        .hasMessage("--rows 0:3: selects 4 rows, but 5 are needed (train_duration / learn_every)");
    assertThatThrownBy(() -> Reading.of(file).rows(3, 0).read(5, 3))
        .hasMessage("--rows 3:0: must be the first and the last row, counted from 0");
  }

  @Test
  void shouldRefuseInvalidNeuronMaps() {
    Path file = write("rates.h5", table(5, 3));
    Path map = map(0, -2, 1);
    assertRefused(
        () -> Reading.of(file).map(map).read(5, 3),
        map + ": neuron map /map has -2.0 for neuron 2: must be a column (counted from 0) or -1");
    assertRefused(() -> Reading.of(file).map(map).read(5, 4), map + ": dataset /map (3): must be a vector of length 4");
    map(-1, -1, -1);
    assertRefused(
        () -> Reading.of(file).map(map).read(5, 3),
        map + ": neuron map /map has -1 for every neuron: at least one neuron must have a target column");
  }
}

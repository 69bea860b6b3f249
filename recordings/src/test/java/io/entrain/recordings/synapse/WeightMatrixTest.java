package io.entrain.recordings.synapse;

import static io.entrain.recordings.synapse.SynapseFiles.npy;
import static io.entrain.recordings.synapse.SynapseFiles.npz;
import static io.entrain.recordings.synapse.SynapseFiles.table;
import static io.entrain.recordings.synapse.SynapseFiles.texts;
import static io.entrain.recordings.synapse.SynapseFiles.vector;
import static io.entrain.recordings.synapse.SynapseFiles.withIds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.attributes.AttributeTable;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import us.hebi.matlab.mat.format.Mat5;
import us.hebi.matlab.mat.types.Matrix;

class WeightMatrixTest {
  /** With a row for each postsynaptic neuron. */
  private static final double[] WEIGHTS = {0, 0, 5, 2, 0, 0, 0, -1, 0};
  private static final List<String> SYNAPSES = List.of("2>0:5", "0>1:2", "1>2:-1");
  private static final List<String> TRANSPOSED = List.of("0>2:5", "1>0:2", "2>1:-1");

  @TempDir
  Path folder;

  private static List<String> read(Path file, String columns, @Nullable String axes) {
    return texts(SynapseFiles.read(file, columns, axes).numbered());
  }

  private static void assertNeedsAxes(Path file) {
    assertThatThrownBy(() -> read(file, "", null)).hasMessageContainingAll("does not name its axes", "`wiring_axes` post,pre");
    assertThat(read(file, "", "post,pre")).containsExactlyInAnyOrderElementsOf(SYNAPSES);
    assertThat(read(file, "", "pre,post")).containsExactlyInAnyOrderElementsOf(TRANSPOSED);
  }

  private Path write(Hdf5Writer writer) {
    writer.write(folder.resolve("matrix.h5"));
    return folder.resolve("matrix.h5");
  }

  private static Hdf5Writer hdf5() {
    return new Hdf5Writer(FileHeader.current(""));
  }

  private Path matlab(Matrix matrix) throws IOException {
    IntStream.range(0, 9).filter(at -> WEIGHTS[at] != 0).forEach(at -> matrix.setDouble(at / 3, at % 3, WEIGHTS[at]));
    return Mat5.writeToFile(Mat5.newMatFile().addArray("J", matrix).addArray("N", Mat5.newScalar(3)), folder.resolve("j.mat").toFile())
        .toPath();
  }

  private Path sparse(String format, int size, Map<String, byte[]> arrays) throws IOException {
    Map<String, byte[]> all = new HashMap<>(arrays);
    all.putAll(Map.of("format", npy("|S3", "", format.getBytes(StandardCharsets.US_ASCII)), "shape", vector(size, size)));
    return npz(folder, all);
  }

  @Test
  void shouldTakeTheAxesFromTheUserAndNeverGuessThem() throws IOException {
    assertNeedsAxes(Files.write(folder.resolve("W_S.npy"), npy("3, 3", WEIGHTS)));
    assertNeedsAxes(npz(folder, Map.of("arr_0", npy("3, 3", WEIGHTS))));
    assertNeedsAxes(write(hdf5().doubles("net/weights", WEIGHTS, 3, 3)));
    assertNeedsAxes(matlab(Mat5.newMatrix(3, 3)));
    assertNeedsAxes(table(folder, "0,0,5/2,0,0/0,-1,0"));
    assertNeedsAxes(table(folder, ",1,2,3/1,0,0,5/2,2,0,0/3,0,-1,0"));
    assertNeedsAxes(sparse("coo", 3, Map.of("row", vector(0, 1, 2, 0), "col", vector(2, 0, 1, 2), "data", vector(1, 2, -1, 4))));
  }

  @Test
  void shouldNotAskForTheAxesOfASymmetricMatrix() throws IOException {
    assertThat(read(Files.write(folder.resolve("w.npy"), npy("2, 2", 0, 3, 3, 0)), "", null)).containsExactly("1>0:3", "0>1:3");
  }

  @Test
  void shouldTakeNoWeightsFromBooleans() throws IOException {
    byte[] connected = npy("|b1", "2, 2", new byte[] {0, 1, 0, 0});
    assertThat(read(Files.write(folder.resolve("w.npy"), connected), "", "post,pre")).containsExactly("1>0");
    assertThat(read(npz(folder, Map.of("A", connected)), "", "post,pre")).containsExactly("1>0");
    Map<String, byte[]> stored = Map.of("row", vector(0, 1), "col", vector(1, 0), "data", npy("|b1", "2,", new byte[] {1, 0}));
    assertThat(read(sparse("coo", 2, stored), "", "post,pre")).containsExactly("1>0");
  }

  /** The file is from savemat of SciPy, and has one element in a matrix of 20000 x 20000. */
  @Test
  void shouldReadASparseMatrixOfMatlabThatIsTooLargeToBeFull() {
    Path file = Path.of("src/test/resources/recordings/sparse-weights.mat");
    assertThat(read(file, "", "post,pre")).containsExactly("2>19999:0.5");
  }

  @Test
  void shouldTakeTheAxesThatAFileNames() {
    Path file = write(hdf5().doubles("J", WEIGHTS, 3, 3).attribute("J", "axes", "pre,post"));
    assertThat(read(file, "", null)).containsExactlyInAnyOrderElementsOf(TRANSPOSED);
    assertThatThrownBy(() -> read(file, "", "post,pre")).hasMessageContaining("contradicts `wiring_axes`");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"post,3,1,2/2,,2,/1,5,,/3,,,-1 | |", "pre,0,1,2/2,5,0,0/1,0,0,-1/0,0,2,0 | |",
        ",c,a,b/b,0,2,0/a,5,0,0/c,0,0,-1 | post,pre | a b c", "c,a,b/0,0,-1/5,0,0/0,2,0 | post,pre | a b c",
        "pre\\post,c,a,b/b,-1,0,0/a,0,0,2/c,0,5,0 | | a b c"})
  void shouldFollowTheLabelsOfATable(String lines, String axes, String ids) throws IOException {
    AttributeTable neurons = ids == null ? AttributeTable.ofRows(3) : withIds(ids.split(" "));
    assertThat(texts(SynapseFiles.read(table(folder, lines), "", axes).in(neurons, 0, 1, _ -> {})))
        .containsExactlyInAnyOrderElementsOf(SYNAPSES);
  }

  @Test
  void shouldNotTakeTheNumbersOfTheColumnsForWeights() throws IOException {
    assertThat(read(table(folder, "0,1,2,3/0,0,5,0/2,0,0,0/0,-1,0,0/0,0,0,0"), "", "post,pre")).isEqualTo(SYNAPSES);
  }

  @Test
  void shouldFollowTheLabelsInOtherArrays() throws IOException {
    Path file = npz(folder, Map.of("J", npy("2, 3", 0, 2, 0, 5, 0, 0), "post", vector(2, 1), "pre", vector(3, 1, 2)));
    assertThat(read(file, "", "post,pre")).containsExactly("0>1:2", "2>0:5");
    assertThatThrownBy(() -> read(file, "", "pre,post")).hasMessageContaining("a neuron for each row and each column");
  }

  @ParameterizedTest
  @CsvSource({"tau, '3, 3', tau is not read", "ids, '3,', ids is not read", "delay, '3, 3', has a delay beside a matrix"})
  void shouldRefuseOtherArraysOfTheSynapsesUnlessOneIsChosen(String name, String shape, String cause) throws IOException {
    Path file = npz(folder, Map.of("J", npy("3, 3", WEIGHTS), name, npy(shape, new double[9])));
    assertThatThrownBy(() -> read(file, "", "post,pre")).hasMessageContainingAll(cause, "`wiring_columns` weight=J");
    assertThat(read(file, "weight=J", "post,pre")).isEqualTo(SYNAPSES);
  }

  /** The matrix of {@link #SYNAPSES} for the neurons 10, 20 and 30, in another order. */
  private Path labelled(String... names) throws IOException {
    Map<String, byte[]> arrays = new HashMap<>(Map.of("W", npy("3, 3", 0, 0, -1, 5, 0, 0, 0, 2, 0)));
    Arrays.stream(names).forEach(name -> arrays.put(name, vector(30, 10, 20)));
    return npz(folder, arrays);
  }

  private static List<String> readWithIds(Path file, String columns) {
    return texts(SynapseFiles.read(file, columns, "post,pre").in(withIds("10", "20", "30"), 0, 1, _ -> {}));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"ids|''", "cellNames|''", "ids|W", "pre post|W", "ids|pre=ids,post=ids,weight=W", "order|pre=order,post=order"})
  void shouldFollowTheVectorsThatLabelAMatrix(String names, String columns) throws IOException {
    assertThat(readWithIds(labelled(names.split(" ")), columns)).containsExactlyInAnyOrderElementsOf(SYNAPSES);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"order|W,pre=order,post=order", "ids depth|from=ids,to=ids,W"})
  void shouldOfferARemedyThatKeepsTheLabels(String names, String remedy) throws IOException {
    Path file = labelled(names.split(" "));
    assertThatThrownBy(() -> readWithIds(file, "")).hasMessageContaining("`wiring_columns` " + remedy);
    assertThat(readWithIds(file, remedy)).containsExactlyInAnyOrderElementsOf(SYNAPSES);
  }

  @Test
  void shouldTakeTheAxesFromTheLabelsOfDimensions() {
    Path file = write(hdf5().doubles("J", WEIGHTS, 3, 3).attribute("J", "DIMENSION_LABELS", new String[] {"pre", "post"}));
    assertThat(read(file, "", null)).containsExactlyInAnyOrderElementsOf(TRANSPOSED);
  }

  @Test
  void shouldTakeTheRowsFromTheFirstHalfOfACorner() throws IOException {
    Path file = Files.writeString(folder.resolve("w.csv"), "from/to,1,2,3\n1,0,2,0\n2,0,0,-1\n3,5,0,0\n");
    assertThat(read(file, "", null)).containsExactlyInAnyOrderElementsOf(SYNAPSES);
  }

  @Test
  void shouldRefuseMatrixMarketByName() throws IOException {
    Path file = Files.writeString(folder.resolve("w.mtx"), "%%MatrixMarket matrix coordinate real general\n2 2 1\n1 2 0.5\n");
    assertThatThrownBy(() -> read(file, "", "post,pre")).hasMessageContainingAll("Matrix Market", "save_npz");
  }

  @Test
  void shouldRefuseAnotherUnitUnlessTheMatrixIsChosen() {
    Path file = write(hdf5().doubles("W", WEIGHTS, 3, 3).unit("W", "nS"));
    assertThatThrownBy(() -> read(file, "", "post,pre")).hasMessageContainingAll("has weights in 'nS'", "weight=W_nS");
    assertThat(read(file, "weight=W_nS", "post,pre")).isEqualTo(SYNAPSES);
  }

  @Test
  void shouldRefuseAxesThatDescribeNoMatrix() {
    assertThatThrownBy(() -> read(table(folder, "from,to/1,2"), "", "pre,post")).hasMessageContaining("leave out `wiring_axes`");
    assertThatThrownBy(() -> read(table(folder, "0,1/2,0"), "", "pre,pre")).hasMessageContaining("must be post,pre or pre,post");
  }

  @Test
  void shouldReadEachSparseFormatAsTheDenseMatrix() throws IOException {
    Random random = new Random(1);
    for (int round = 0; round < 10; round++) {
      int n = 2 + 2 * random.nextInt(3);
      double[] dense = random.doubles(n * n).map(value -> value < 0.6 ? 0 : value).toArray();
      int[] stored = IntStream.range(0, n * n).filter(at -> dense[at] != 0).toArray();
      List<String> expected = read(Files.write(folder.resolve("w.npy"), npy(n + ", " + n, dense)), "", "post,pre");
      Map<String, byte[]> compressed = Map.of(
          "data", vector(values(stored.length, i -> dense[stored[i]])), "indices", vector(values(stored.length, i -> stored[i] % n)),
          "indptr", vector(values(n + 1, row -> Arrays.stream(stored).filter(at -> at < row * n).count())));
      assertThat(read(sparse("csr", n, compressed), "", "post,pre")).isEqualTo(expected);
      assertThat(read(sparse("csc", n, compressed), "", "pre,post")).containsExactlyInAnyOrderElementsOf(expected);
      int half = n / 2;
      Map<String, byte[]> blocks = Map.of(
          "data", npy(half * half + ", 2, 2", values(n * n, i -> dense[(i / 4 / half * 2 + i / 2 % 2) * n + i / 4 % half * 2 + i % 2])),
          "indices", vector(values(half * half, block -> block % half)), "indptr", vector(values(half + 1, row -> row * half)));
      assertThat(read(sparse("bsr", n, blocks), "", "post,pre")).isEqualTo(expected);
      Map<String, byte[]> diagonals = Map.of(
          "offsets", vector(values(2 * n, diagonal -> diagonal - n)),
          "data", npy(2 * n + ", " + n, values(2 * n * n, i -> dense[Math.floorMod(i % n - i / n, n) * n + i % n])));
      assertThat(read(sparse("dia", n, diagonals), "", "post,pre")).isEqualTo(expected);
    }
  }

  private static double[] values(int count, IntToDoubleFunction value) {
    return IntStream.range(0, count).mapToDouble(value).toArray();
  }

  @Test
  void shouldKeepAStoredZeroAndRefuseDamagedIndices() throws IOException {
    assertThat(read(sparse("csr", 2, Map.of("data", vector(0), "indices", vector(1), "indptr", vector(0, 1, 1))), "", "post,pre"))
        .containsExactly("1>0:0");
    for (byte[] begins : List.of(vector(0, 2, 1), vector(0, 0, 0, 1), vector(), vector(0, -1, 1))) {
      Path file = sparse("csr", 2, Map.of("data", vector(1), "indices", vector(1), "indptr", begins));
      assertThatThrownBy(() -> read(file, "", "post,pre")).hasMessageContaining("do not make a sparse matrix");
    }
  }

  /** The elements of a matrix of 6 x 6, as the Python client saves them. */
  private static Hdf5Writer elements(IntToDoubleFunction weight) {
    return hdf5().doubles("from", values(36, at -> at % 6 + 1)).doubles("to", values(36, at -> Math.floorDiv(at, 6) + 1))
        .doubles("weight", values(36, weight)).ints("shape", new int[] {6, 6});
  }

  @Test
  void shouldAskIfTheSignsContradictTheUsualAxes() {
    Path file = write(elements(at -> at < 18 ? 1 : -4));
    assertThatThrownBy(() -> read(file, "", null)).hasMessageContainingAll("a row for each presynaptic neuron", "`wiring_axes` pre,post");
    assertThat(read(file, "", "pre,post")).contains("5>0:-4", "0>5:1");
    assertThat(read(file, "", "post,pre")).contains("0>5:-4", "5>0:1");
  }

  @Test
  void shouldNotAskIfTheSignsAllowTheUsualAxesOrTheseAreStated() {
    List<IntToDoubleFunction> weights = List.of(at -> at % 6 < 3 ? 1 : -4, _ -> 1, at -> at % 7 - 3);
    weights.forEach(weight -> assertThat(read(write(elements(weight)), "", null)).hasSize(36));
    assertThat(read(write(elements(at -> at < 18 ? 1 : -4).ints("oriented", new int[] {1})), "", null)).contains("0>5:-4");
  }
}

package io.entrain.hdf5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.files.DataFileException;
import io.jhdf.HdfFile;
import io.jhdf.filter.PipelineFilterWithData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compressed datasets are read back by our reader, and by that of jHDF, which shares no code with it. */
class CompressionTest {
  @TempDir
  Path directory;

  private static Hdf5Writer writer() {
    return new Hdf5Writer(FileHeader.current("abc123"));
  }

  private Path written(Hdf5Writer writer) {
    Path file = directory.resolve("file.h5");
    writer.write(file);
    return file;
  }

  private static List<String> filters(Path file, String name) {
    try (HdfFile other = new HdfFile(file)) {
      return other.getDatasetByPath(name).getFilters().stream().map(PipelineFilterWithData::getName).toList();
    }
  }

  /** The chunks end within each of the dimensions in turn, and the last shape needs two levels of the tree. */
  @ParameterizedTest
  @ValueSource(strings = {"16384", "100003", "1001 70", "3 1001 70", "2 3 40001", "70 32000"})
  void shouldReadBackArraysOfAnyShapeAndTheirParts(String text) throws IOException {
    long[] shape = Arrays.stream(text.split(" ")).mapToLong(Long::parseLong).toArray();
    int[] values = new int[(int) Arrays.stream(shape).reduce(1, Math::multiplyExact)];
    Arrays.setAll(values, i -> i / 3);
    int blockLength = 9973;
    Path file = written(
        writer().compressed().blocks(
            "a", ElementType.INT32, shape, Math.ceilDiv(values.length, blockLength),
            i -> Arrays.copyOfRange(values, i * blockLength, Math.min(values.length, (i + 1) * blockLength))).unit("a", "Hz"));
    assertThat(Files.size(file)).isLessThan(values.length);
    assertThat(filters(file, "a")).containsExactly("shuffle", "deflate");
    try (Hdf5File read = Hdf5File.open(file); HdfFile other = new HdfFile(file)) {
      assertThat(read.ints("a")).isEqualTo(values);
      assertThat(other.getDatasetByPath("a").getDataFlat()).isEqualTo(values);
      NumericDataset dataset = read.dataset("a");
      Random random = new Random(1);
      int[] part = new int[5000];
      for (int i = 0; i < 20; i++) {
        int from = random.nextInt(values.length - part.length);
        dataset.read(from, part, 0, part.length);
        assertThat(part).isEqualTo(Arrays.copyOfRange(values, from, from + part.length));
      }
    }
  }

  @Test
  void shouldCompressNeitherNoiseNorSmallArraysNorWithoutBeingAsked() {
    double[] noise = new Random(1).doubles(50_001).toArray();
    Path file = written(writer().compressed().doubles("noise", noise).doubles("small", new double[1000]).ints("after", new int[] {7}));
    assertThat(filters(file, "noise")).isEmpty();
    assertThat(filters(file, "small")).isEmpty();
    try (Hdf5File read = Hdf5File.open(file)) {
      assertThat(read.doubles("noise")).isEqualTo(noise);
      assertThat(read.ints("after")).containsExactly(7);
    }
    assertThat(filters(written(writer().doubles("zeros", new double[50_000])), "zeros")).isEmpty();
  }

  /** A stimulus begins with a row of zeros, which is longer than a chunk in a large network. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldDecideOnCompressionByTheValuesAfterLeadingZeros(boolean noise) {
    int columns = 70_001;
    double[] values = new Random(1).doubles(4 * columns).map(value -> noise ? value : Math.rint(value)).toArray();
    Arrays.fill(values, 0, columns, 0);
    Path file = written(writer().compressed().doubles("a", values, 4, columns));
    assertThat(filters(file, "a").isEmpty()).isEqualTo(noise);
    try (HdfFile other = new HdfFile(file)) {
      assertThat(other.getDatasetByPath("a").getDataFlat()).isEqualTo(values);
    }
  }

  @Test
  void shouldReadZerosForChunksThatAreLeftOut() {
    int rows = 10;
    int columns = 5000;
    float[] expected = new float[rows * columns];
    List<Hdf5Writer.Chunk> chunks = new ArrayList<>();
    Random random = new Random(2);
    for (int first = 0; first < rows; first += 4) {
      for (int column = 1; column < columns; column += 1 + random.nextInt(5)) {
        float[] values = {random.nextFloat(), 2, 3, 4};
        chunks.add(new Hdf5Writer.Chunk(new long[] {first, column}, values));
        for (int row = first; row < Math.min(rows, first + 4); row++) {
          expected[row * columns + column] = values[row - first];
        }
      }
    }
    assertThat(chunks).as("enough for three levels of the tree").hasSizeGreaterThan(64 * 64);
    Path file = written(writer().sparse("a", ElementType.FLOAT32, new long[] {rows, columns}, new int[] {4, 1}, chunks));
    try (Hdf5File read = Hdf5File.open(file)) {
      assertThat(read.floats("a")).isEqualTo(expected);
    }
  }

  @Test
  void shouldWriteTheSameBytesEachTimeAndNoticeADamagedChunk() throws IOException {
    long[] values = new Random(3).longs(100_000, 0, 1000).toArray();
    byte[] first = Files.readAllBytes(written(writer().compressed().longs("a", values)));
    Path file = written(writer().compressed().longs("a", values));
    assertThat(file).hasBinaryContent(first);
    first[first.length / 2] ^= 4;
    Files.write(file, first);
    try (Hdf5File read = Hdf5File.open(file)) {
      assertThatThrownBy(() -> read.longs("a")).isInstanceOf(DataFileException.class).hasMessageContaining("damaged");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {99_999, 100_001})
  void shouldLeaveNoFileIfTheArraysHaveAnotherLength(int length) {
    Hdf5Writer wrong = writer().compressed().blocks("a", ElementType.INT32, new long[] {100_000}, 1, _ -> new int[length]);
    assertThatThrownBy(() -> written(wrong)).isInstanceOf(IllegalStateException.class);
    assertThat(directory).isEmptyDirectory();
  }
}

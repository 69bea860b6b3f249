package io.entrain.recordings.session.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NumpyArrayTest {
  private static final int RECORD_BYTES = 17;

  @TempDir
  Path directory;

  /** Writes a structured array whose header announces this number of records. */
  private Path write(double[] times, long[] ids, int announced) throws IOException {
    byte[] header = "{'descr': [('time', '>f8'), ('side', '|S1'), ('id', '<i8')], 'fortran_order': False, 'shape': (%s,), }\n"
        .formatted(announced).getBytes(StandardCharsets.US_ASCII);
    ByteBuffer bytes = ByteBuffer.allocate(10 + header.length + RECORD_BYTES * times.length).order(ByteOrder.LITTLE_ENDIAN);
    bytes.put("\u0093NUMPY\1\0".getBytes(StandardCharsets.ISO_8859_1)).putShort((short) header.length).put(header);
    for (int i = 0; i < times.length; i++) {
      bytes.order(ByteOrder.BIG_ENDIAN).putDouble(times[i]).put((byte) 'l').order(ByteOrder.LITTLE_ENDIAN).putLong(ids[i]);
    }
    return Files.write(directory.resolve("records.npy"), bytes.array());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3641, 3642, 10_000})
  void shouldReadEachFieldOfAnyNumberOfRecords(int length) throws IOException {
    Random random = new Random(length);
    double[] times = random.doubles(length).toArray();
    long[] ids = random.longs(length, 1L << 53, Long.MAX_VALUE).map(id -> id % 2 == 0 ? id : -id % 100).toArray();
    Path file = write(times, ids, length);

    assertThat(NumpyArray.read(file, "time").numbers()).isEqualTo(times);
    assertThat(NumpyArray.read(file, "side").texts()).hasSize(length).allMatch("l"::equals);
    assertThat(NumpyArray.read(file, "id").texts()).isEqualTo(Arrays.stream(ids).mapToObj(Long::toString).toArray(String[]::new));
  }

  @Test
  void shouldRefuseRecordsThatEndTooEarly() throws IOException {
    Path file = write(new double[2], new long[2], 3);

    assertThatThrownBy(() -> NumpyArray.read(file, "time")).hasMessageContaining("is damaged: it ends too early");
  }

  @Test
  void shouldNameAFieldThatIsMissing() throws IOException {
    Path file = write(new double[2], new long[2], 2);

    assertThatThrownBy(() -> NumpyArray.read(file, "unit")).hasMessageContaining("must be a structured array with the field unit");
    assertThatThrownBy(() -> NumpyArray.read(file)).hasMessageContaining("save each column as a separate array");
  }
}

package io.entrain.hdf5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.files.DataFileException;
import io.jhdf.HdfFile;
import io.jhdf.storage.HdfBackingStorage;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads files that h5py wrote (make_chunked.py in the same folder). Each dataset {@code stored} must have the numbers of {@code expected},
 * as h5py reads them.
 */
class ChunkedBytesTest {
  private static Path fixture(String name) throws URISyntaxException {
    return Path.of(ChunkedBytesTest.class.getResource(name).toURI());
  }

  /** Names of all datasets {@code stored}. */
  private static List<String> stored(Hdf5File file) {
    return file.datasets().stream().filter(name -> name.endsWith("/expected")).map(name -> name.replace("expected", "stored")).toList();
  }

  private static double[] expected(Hdf5File file, String stored) {
    return file.doubles(stored.replace("stored", "expected"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"chunked-earliest.h5", "chunked-latest.h5", "chunked-long-index.h5", "chunked-plugins.h5", "layout-version-1.h5",
        "hdf5-2.h5"})
  void shouldReadWhatH5pyReads(String name) throws URISyntaxException {
    try (Hdf5File file = Hdf5File.open(fixture(name))) {
      assertThat(stored(file)).isNotEmpty()
          .allSatisfy(dataset -> assertThat(file.doubles(dataset)).isEqualTo(expected(file, dataset)));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 24, 100})
  void shouldReadTheSameInSlabsThinnerThanAChunk(int maxSlabBytes) throws URISyntaxException {
    Path path = fixture("chunked-earliest.h5");
    try (Hdf5File file = Hdf5File.open(path); HdfFile same = new HdfFile(path)) {
      assertThat(stored(file)).allSatisfy(
          dataset -> assertThat(bytes(same, dataset, maxSlabBytes)).isEqualTo(bytes(same, dataset, ChunkedBytes.MAX_SLAB_BYTES)));
    }
  }

  private static ByteBuffer bytes(HdfFile file, String dataset, long maxSlabBytes) throws IOException {
    HdfBackingStorage storage = file.getHdfBackingStorage();
    long address = new ObjectFinder(file.getFileAsPath(), storage, file.getAddress()).find(dataset).orElseThrow();
    DatasetHeader header = DatasetHeader.read(storage, address);
    StorageLayout layout = StorageLayout.read(header.messages().require(ObjectMessages.LAYOUT), new MetadataReader(storage));
    ByteBuffer bytes = ByteBuffer.allocate((int) header.bytes());
    new ChunkedBytes(storage, header, (StorageLayout.Chunked) layout, maxSlabBytes).read(0, bytes);
    return bytes.flip();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "scale-offset | is compressed with scale-offset (HDF5 filter 6), which is not supported; rewrite the file with h5repack",
        "szip | is compressed with szip (HDF5 filter 4), which is not supported; rewrite the file with h5repack",
        "virtual | is a virtual dataset, a view of other files, which is not supported; rewrite the file with h5repack",
        "elsewhere | is stored in external files, which is not supported; rewrite the file with h5repack",
        "never-written | has no data: it was created but never written",
        "rest-undefined | was only partly written and has no fill value",
        "vast | should have 8796093022208 bytes, which a file of",
      })
  void shouldSayWhatIsNotSupportedAndWhatToDo(String dataset, String message) throws URISyntaxException {
    try (Hdf5File file = Hdf5File.open(fixture("refused.h5"))) {
      assertThatThrownBy(() -> file.doubles(dataset)).isInstanceOf(DataFileException.class).hasMessageContaining(message);
    }
  }

  @Test
  void shouldReadPartOfADatasetThatIsMostlyUnwritten() throws URISyntaxException {
    try (Hdf5File file = Hdf5File.open(fixture("refused.h5"))) {
      double[] part = new double[5];
      file.dataset("vast").read(0, part, 0, 5);
      assertThat(part).containsExactly(1, 0, 0, 0, 0);
    }
  }
}

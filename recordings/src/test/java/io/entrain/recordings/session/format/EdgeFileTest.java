package io.entrain.recordings.session.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.EdgeList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EdgeFileTest {
  @TempDir
  Path directory;

  private EdgeList read(String text) throws IOException {
    return EdgeFile.read(Files.writeString(directory.resolve("synapses.csv"), text));
  }

  private static void assertListed(EdgeList edges) {
    assertThat(edges.from()).containsExactly(6, 1);
    assertThat(edges.to()).containsExactly(2, 0);
    assertThat(edges.weights()).containsExactly(0.5, -1.5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "from,to,weight\n7,3,0.5\n2,1,-1.5\n", "weight;pre;post\n0,5;7;3\n-1,5;2;1\n",
        "Source\tTarget\tnote\tWeight\n7\t3\tV1\t0.5\n\n2\t1\tV1\t-1.5"
      })
  void shouldReadTables(String text) throws IOException {
    assertListed(read(text));
  }

  @Test
  void shouldKnowTheLineOfEachSynapse() throws IOException {
    EdgeList edges = read("from,to\n7,3\n\n2,1\n");
    assertThat(edges.lines()).containsExactly(2, 4);
    assertThat(edges.weights()).isNull();
  }

  @Test
  void shouldReadArraysOfHdf5Files() {
    Path file = directory.resolve("synapses.h5");
    new Hdf5Writer(FileHeader.current("")).ints("edges/from", new int[] {7, 2}).ints("edges/to", new int[] {3, 1})
        .doubles("edges/weight", new double[] {0.5, -1.5}).write(file);
    assertListed(EdgeFile.read(file));
  }

  @Test
  void shouldReadArraysOfNumPy() throws IOException {
    Path file = directory.resolve("synapses.npz");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      add(zip, "from", 7, 2);
      add(zip, "to", 3, 1);
      add(zip, "weight", 0.5, -1.5);
    }
    assertListed(EdgeFile.read(file));
  }

  private static void add(ZipOutputStream zip, String name, double... values) throws IOException {
    String header = "{'descr': '<f8', 'fortran_order': False, 'shape': (%d,), }\n".formatted(values.length);
    ByteBuffer array = ByteBuffer.allocate(10 + header.length() + 8 * values.length).order(ByteOrder.LITTLE_ENDIAN);
    array.put((byte) 0x93).put("NUMPY".getBytes(StandardCharsets.US_ASCII)).put((byte) 1).put((byte) 0).putShort((short) header.length());
    array.put(header.getBytes(StandardCharsets.US_ASCII));
    for (double value : values) {
      array.putDouble(value);
    }
    zip.putNextEntry(new ZipEntry(name + ".npy"));
    zip.write(array.array());
    zip.closeEntry();
  }

  @Test
  void shouldNameWhatIsWrong() {
    assertThatThrownBy(() -> read("from,weight\n1,2\n")).isInstanceOf(DataFileException.class)
        .hasMessageEndingWith("has the columns from, weight: one must be called to, with the numbers of neurons, from 1");
    assertThatThrownBy(() -> read("from,to\n1,2\n1.5,2\n")).isInstanceOf(DataFileException.class)
        .hasMessageEndingWith("line 3 names neuron 1.5: must be a whole number");
    assertThatThrownBy(() -> read("from,to\n1,2\n3,x\n")).isInstanceOf(DataFileException.class)
        .hasMessageEndingWith("line 3 contains 'x' in column 2: must be a number");
  }
}

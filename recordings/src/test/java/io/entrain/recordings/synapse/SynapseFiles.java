package io.entrain.recordings.synapse;

import io.entrain.attributes.AttributeTable;
import io.entrain.network.EdgeList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/** Writes and reads the files of the tests. */
final class SynapseFiles {
  private SynapseFiles() {}

  static SynapseList read(Path file, String columns, @Nullable String axes) {
    return EdgeFile.read(SynapseSource.of("wiring", file, List.of(columns), axes).orElseThrow());
  }

  /** A slash ends a line. */
  static Path table(Path folder, String lines) throws IOException {
    return Files.writeString(folder.resolve("synapses.csv"), lines.replace('/', '\n'));
  }

  static AttributeTable withIds(String... ids) {
    return AttributeTable.ofRows(ids.length).with("id", ids);
  }

  /** Each synapse as {@code from>to:weight}, with neurons from 0. */
  static List<String> texts(EdgeList edges) {
    double[] weights = edges.weights();
    return IntStream.range(0, edges.size())
        .mapToObj(edge -> edges.from()[edge] + ">" + edges.to()[edge] + (weights == null ? "" : ":" + AttributeTable.cell(weights[edge])))
        .toList();
  }

  /** {@code shape}: as Python writes it, without brackets. */
  static byte[] npy(String shape, double... values) {
    ByteBuffer bytes = ByteBuffer.allocate(8 * values.length).order(ByteOrder.LITTLE_ENDIAN);
    bytes.asDoubleBuffer().put(values);
    return npy("<f8", shape, bytes.array());
  }

  static byte[] vector(double... values) {
    return npy(values.length + ",", values);
  }

  static byte[] npy(String type, String shape, byte[] elements) {
    String header = "{'descr': '%s', 'fortran_order': False, 'shape': (%s), }\n".formatted(type, shape);
    ByteBuffer array = ByteBuffer.allocate(10 + header.length() + elements.length).order(ByteOrder.LITTLE_ENDIAN);
    array.put((byte) 0x93).put("NUMPY".getBytes(StandardCharsets.US_ASCII)).put((byte) 1).put((byte) 0).putShort((short) header.length());
    return array.put(header.getBytes(StandardCharsets.US_ASCII)).put(elements).array();
  }

  static Path npz(Path folder, Map<String, byte[]> arrays) throws IOException {
    Path file = folder.resolve("synapses.npz");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (String name : arrays.keySet().stream().sorted().toList()) {
        zip.putNextEntry(new ZipEntry(name + ".npy"));
        zip.write(arrays.get(name));
        zip.closeEntry();
      }
    }
    return file;
  }
}

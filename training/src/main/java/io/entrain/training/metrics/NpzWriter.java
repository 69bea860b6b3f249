package io.entrain.training.metrics;

import io.entrain.hdf5.ElementType;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes an archive of arrays that {@code numpy.load} can read. Arrays may be written in pieces. */
public final class NpzWriter {
  private static final byte[] MAGIC = {(byte) 0x93, 'N', 'U', 'M', 'P', 'Y', 1, 0};
  private static final int HEADER = 128;

  private final ZipOutputStream zip;

  /** Writes to {@code channel}, which is not closed. */
  public NpzWriter(WritableByteChannel channel) {
    zip = new ZipOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16));
    zip.setLevel(Deflater.BEST_SPEED);
  }

  /** Begins an array of this shape; without a shape, a single number. All its numbers must follow by calls of {@code put}. */
  public void begin(String name, ElementType type, long... shape) throws IOException {
    String format = switch (type) {
      case FLOAT32 -> "<f4";
      case FLOAT64 -> "<f8";
      case INT32 -> "<i4";
      case INT64 -> "<i8";
    };
    begin(name, format, shape);
  }

  private void begin(String name, String format, long... shape) throws IOException {
    String sizes = Arrays.stream(shape).mapToObj(size -> size + ",").collect(Collectors.joining());
    String description = "{'descr': '%s', 'fortran_order': False, 'shape': (%s), }".formatted(format, sizes);
    int padded = HEADER - MAGIC.length - Short.BYTES;
    byte[] header = new byte[HEADER];
    ByteBuffer fields = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).put(MAGIC).putShort((short) padded);
    fields.put((description + " ".repeat(padded - 1 - description.length()) + "\n").getBytes(StandardCharsets.US_ASCII));
    zip.putNextEntry(new ZipEntry(name + ".npy"));
    zip.write(header);
  }

  public void put(double[] numbers) throws IOException {
    byte[] bytes = new byte[numbers.length * Double.BYTES];
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asDoubleBuffer().put(numbers);
    zip.write(bytes);
  }

  public void put(int[] numbers) throws IOException {
    byte[] bytes = new byte[numbers.length * Integer.BYTES];
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asIntBuffer().put(numbers);
    zip.write(bytes);
  }

  public void put(long[] numbers) throws IOException {
    byte[] bytes = new byte[numbers.length * Long.BYTES];
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().put(numbers);
    zip.write(bytes);
  }

  /** Writes a whole array of texts. */
  public void texts(String name, List<String> texts) throws IOException {
    int width = texts.stream().mapToInt(String::length).max().orElse(1);
    begin(name, "<U" + width, texts.size());
    for (String text : texts) {
      put(Arrays.copyOf(text.codePoints().toArray(), width));
    }
  }

  /** Completes the archive. */
  public void finish() throws IOException {
    zip.finish();
    zip.flush();
  }
}

package io.entrain.hdf5;

import io.entrain.files.AtomicFile;
import io.entrain.files.WriteBehind;
import io.jhdf.Constants;
import io.jhdf.ObjectHeader.ObjectHeaderV2;
import io.jhdf.WritableDatasetImpl;
import io.jhdf.object.datatype.DataType;
import io.jhdf.object.message.AttributeInfoMessage;
import io.jhdf.object.message.AttributeMessage;
import io.jhdf.object.message.DataLayoutMessage.ContiguousDataLayoutMessage;
import io.jhdf.object.message.DataSpaceMessage;
import io.jhdf.object.message.DataTypeMessage;
import io.jhdf.object.message.FillValueMessage;
import io.jhdf.object.message.Message;
import io.jhdf.storage.HdfFileChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A dataset that is written directly from its arrays. jHDF's own dataset copies each innermost row, does not accept a flat array with a
 * shape, fails for empty arrays, and ignores partial writes on a nearly full disk.
 */
final class StreamedDataset extends WritableDatasetImpl {
  private static final int BUFFER_BYTES = 1 << 20;
  /** Reading one element decompresses its whole chunk, and HDF5 caches 1 MiB of them by default. */
  private static final int MAX_CHUNK_BYTES = 128 << 10;
  private static final int MIN_COMPRESSED_BYTES = 64 << 10;
  /** Numbers that shrink less are mostly noise, for which deflate is also slowest. */
  private static final int MIN_COMPRESSION_RATIO = 2;

  private final DataType type;
  private final long[] shape;
  private final int blocks;
  private final IntFunction<Object> block;
  /** The elements, if they are strings of variable length. */
  private @Nullable List<String> texts;
  /** The size of a chunk in each dimension; null if the dataset is contiguous. */
  private int @Nullable [] extents;
  /** The elements, if only some chunks are stored. */
  private @Nullable List<Hdf5Writer.Chunk> chunks;
  /** Where the header is in the file, and how the elements are stored, once they are written. */
  private long headerAddress;
  private List<Message> layout = List.of();

  /** A dataset of strings of variable length. */
  static StreamedDataset ofTexts(String name, long[] shape, List<String> texts) {
    StreamedDataset dataset = new StreamedDataset(name, VariableLengthTexts.type(), shape, 0, _ -> new byte[0]);
    dataset.texts = texts;
    return dataset;
  }

  /** See {@link Hdf5Writer#sparse}. */
  static StreamedDataset ofChunks(String name, DataType type, long[] shape, int[] extents, List<Hdf5Writer.Chunk> chunks) {
    StreamedDataset dataset = new StreamedDataset(name, type, shape, 0, _ -> new byte[0]);
    dataset.extents = extents;
    dataset.chunks = chunks;
    return dataset;
  }

  StreamedDataset(String name, DataType type, long[] shape, int blocks, IntFunction<Object> block) {
    super(new byte[1], name, null);
    this.type = type;
    this.shape = shape;
    this.blocks = blocks;
    this.block = block;
  }

  /** Divides a large array into chunks of consecutive elements, so that a part of it can be read without the others. */
  void allowCompression() {
    if (texts != null || extents != null || shape.length == 0 || bytes() < MIN_COMPRESSED_BYTES) {
      return;
    }
    extents = new int[shape.length];
    long room = Math.max(1, MAX_CHUNK_BYTES / type.getSize());
    for (int axis = shape.length - 1; axis >= 0; axis--) {
      long parts = Math.ceilDiv(shape[axis], room);
      extents[axis] = (int) Math.ceilDiv(shape[axis], parts);
      room = parts == 1 ? room / shape[axis] : 1;
    }
  }

  @Override
  public long write(HdfFileChannel file, long position) {
    headerAddress = position;
    FileChannel channel = file.getFileChannel();
    BlockBytes source = new BlockBytes(getName(), bytes(), blocks, block);
    try {
      if (extents == null) {
        writeContiguous(channel, source);
      } else {
        writeChunked(channel, source, extents);
      }
      long end = channel.position();
      writeHeader(file);
      return end;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void writeContiguous(FileChannel channel, BlockBytes source) throws IOException {
    setContiguous(Constants.UNDEFINED_ADDRESS);
    channel.position(headerAddress + header().limit());
    if (bytes() == 0) {
      return;
    }
    setContiguous(channel.position());
    if (texts == null) {
      copy(source, bytes(), channel);
    } else {
      AtomicFile.writeFully(channel, VariableLengthTexts.encode(texts, channel.position()));
    }
  }

  private void setContiguous(long address) {
    layout = List.of(FillValueMessage.NO_FILL, ContiguousDataLayoutMessage.create(address, bytes()));
  }

  /** Writes the last bytes of a source as they are. */
  private static void copy(BlockBytes source, long count, FileChannel channel) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocateDirect((int) Math.min(BUFFER_BYTES, count));
    try (WriteBehind file = new WriteBehind(channel)) {
      for (long left = count; left > 0; left -= buffer.limit()) {
        source.copyTo(buffer.clear().limit((int) Math.min(buffer.capacity(), left)));
        file.write(buffer);
      }
    }
    source.requireEnd();
  }

  private void writeChunked(FileChannel channel, BlockBytes source, int[] chunk) throws IOException {
    ChunkWriter writer = new ChunkWriter(chunk, type.getSize());
    layout = writer.messages();
    channel.position(headerAddress + header().limit());
    if (chunks == null) {
      writeDense(channel, source, chunk, writer);
      return;
    }
    for (Hdf5Writer.Chunk each : chunks) {
      ByteBuffer elements = ByteBuffer.allocate(writer.chunkBytes());
      BlockBytes values = new BlockBytes(getName(), elements.capacity(), 1, _ -> each.values());
      values.copyTo(elements);
      values.requireEnd();
      writer.append(channel, each.start(), writer.compress(elements.array()));
    }
    writer.writeIndex(channel);
    layout = writer.messages();
  }

  /**
   * The first chunk that is not all zeros is the sample that decides whether the array is compressed. If not, the header becomes shorter,
   * and leaves a gap.
   */
  private void writeDense(FileChannel channel, BlockBytes source, int[] chunk, ChunkWriter writer) throws IOException {
    byte[] zeros = new byte[writer.chunkBytes()];
    long[] start = new long[shape.length];
    long zeroBytes = 0;
    byte[] first = nextChunk(source, start, chunk, writer);
    while (Arrays.equals(first, zeros) && zeroBytes + bytesInside(start, chunk) < bytes()) {
      zeroBytes += bytesInside(start, chunk);
      advance(start, chunk);
      first = nextChunk(source, start, chunk, writer);
    }
    byte[] sample = writer.compress(first);
    if (sample.length > first.length / MIN_COMPRESSION_RATIO) {
      setContiguous(channel.position());
      for (long left = zeroBytes; left > 0; left -= zeros.length) {
        AtomicFile.writeFully(channel, ByteBuffer.wrap(zeros, 0, (int) Math.min(zeros.length, left)));
      }
      AtomicFile.writeFully(channel, ByteBuffer.wrap(first, 0, bytesInside(start, chunk)));
      copy(source, bytes() - zeroBytes - bytesInside(start, chunk), channel);
      return;
    }
    byte[] compressedZeros = zeroBytes == 0 ? zeros : writer.compress(zeros);
    for (long[] before = new long[shape.length]; !Arrays.equals(before, start); advance(before, chunk)) {
      writer.append(channel, before, compressedZeros);
    }
    writer.append(channel, start, sample);
    while (advance(start, chunk)) {
      writer.append(channel, start, writer.compress(nextChunk(source, start, chunk, writer)));
    }
    source.requireEnd();
    writer.writeIndex(channel);
    layout = writer.messages();
  }

  /** The elements of a chunk are consecutive, so those beyond the edge of the dataset are its last ones. They stay 0. */
  private byte[] nextChunk(BlockBytes source, long[] start, int[] chunk, ChunkWriter writer) {
    byte[] elements = new byte[writer.chunkBytes()];
    source.copyTo(ByteBuffer.wrap(elements, 0, bytesInside(start, chunk)));
    return elements;
  }

  /** The bytes of a chunk that lie within the dataset. */
  private int bytesInside(long[] start, int[] chunk) {
    int inside = type.getSize();
    for (int axis = 0; axis < shape.length; axis++) {
      inside *= (int) Math.min(chunk[axis], shape[axis] - start[axis]);
    }
    return inside;
  }

  /** Moves to the first element of the next chunk. Returns whether there is one. */
  private boolean advance(long[] start, int[] chunk) {
    for (int axis = shape.length - 1; axis >= 0; axis--) {
      start[axis] += chunk[axis];
      if (start[axis] < shape[axis]) {
        return true;
      }
      start[axis] = 0;
    }
    return false;
  }

  /** Writes the header, also a second time: references to datasets that were written later then have their addresses. */
  void writeHeader(HdfFileChannel file) {
    file.write(header(), headerAddress);
  }

  long headerAddress() {
    return headerAddress;
  }

  private long bytes() {
    return Arrays.stream(shape).reduce(type.getSize(), Math::multiplyExact);
  }

  private ByteBuffer header() {
    List<Message> messages = new ArrayList<>();
    messages.add(DataTypeMessage.create(type));
    messages.add(DataSpaceMessage.create(Shapes.dataSpace(shape)));
    messages.addAll(layout);
    if (!getAttributes().isEmpty()) {
      messages.add(AttributeInfoMessage.create());
      getAttributes().forEach((name, attribute) -> messages.add(AttributeMessage.create(name, attribute)));
    }
    return new ObjectHeaderV2(headerAddress, messages).toBuffer();
  }
}

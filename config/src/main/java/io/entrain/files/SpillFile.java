package io.entrain.files;

import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.IntFunction;

/** Keeps arrays in a temporary file until they are needed. The file is gone once it is closed or the process has ended. Thread-safe. */
public final class SpillFile implements AutoCloseable {
  private final Path owner;
  private final FileChannel channel;

  /** Creates the file in the directory of another one, which messages name. */
  public SpillFile(Path owner) {
    this.owner = owner;
    try {
      channel = FileChannel.open(
          Files.createTempFile(Directories.of(owner), ".entrain-", ".tmp"), StandardOpenOption.READ, StandardOpenOption.WRITE,
          StandardOpenOption.DELETE_ON_CLOSE);
    } catch (IOException e) {
      throw IoFailures.writing(owner, e);
    }
  }

  /** Stores this number of arrays, and returns a function that reads them. */
  public IntFunction<float[]> floats(int count, IntFunction<float[]> arrays) {
    IntFunction<MemorySegment> stored = store(count, index -> MemorySegment.ofArray(arrays.apply(index)));
    return index -> stored.apply(index).toArray(ValueLayout.JAVA_FLOAT_UNALIGNED);
  }

  /** As {@link #floats}. */
  public IntFunction<double[]> doubles(int count, IntFunction<double[]> arrays) {
    IntFunction<MemorySegment> stored = store(count, index -> MemorySegment.ofArray(arrays.apply(index)));
    return index -> stored.apply(index).toArray(ValueLayout.JAVA_DOUBLE_UNALIGNED);
  }

  /** As {@link #floats}. */
  public IntFunction<long[]> longs(int count, IntFunction<long[]> arrays) {
    IntFunction<MemorySegment> stored = store(count, index -> MemorySegment.ofArray(arrays.apply(index)));
    return index -> stored.apply(index).toArray(ValueLayout.JAVA_LONG_UNALIGNED);
  }

  private IntFunction<MemorySegment> store(int count, IntFunction<MemorySegment> arrays) {
    long[] positions = new long[count];
    int[] lengths = new int[count];
    for (int index = 0; index < count; index++) {
      byte[] bytes = arrays.apply(index).toArray(ValueLayout.JAVA_BYTE);
      lengths[index] = bytes.length;
      positions[index] = append(bytes);
    }
    return index -> read(positions[index], lengths[index]);
  }

  private synchronized long append(byte[] bytes) {
    try {
      long position = channel.position();
      AtomicFile.writeFully(channel, ByteBuffer.wrap(bytes));
      return position;
    } catch (IOException e) {
      throw IoFailures.writing(owner, e);
    }
  }

  private MemorySegment read(long position, int length) {
    ByteBuffer buffer = ByteBuffer.allocate(length);
    try {
      while (buffer.hasRemaining()) {
        if (channel.read(buffer, position + buffer.position()) < 0) {
          throw new EOFException("its temporary file is incomplete");
        }
      }
    } catch (IOException e) {
      throw IoFailures.writing(owner, e);
    }
    return MemorySegment.ofArray(buffer.array());
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw IoFailures.writing(owner, e);
    }
  }
}

package io.entrain.hdf5;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** The filters of a dataset (compression, shuffling, checksums), in the order in which they were applied when the chunks were written. */
final class ChunkFilters {
  private static final int DEFLATE = 1;
  private static final int SHUFFLE = 2;
  private static final int FLETCHER32 = 3;
  private static final int LZF = 32000;
  private static final int LZ4 = 32004;
  private static final int BITSHUFFLE = 32008;
  /** Filters with lower numbers are built into HDF5. The others are plugins, which h5repack may lack. */
  private static final int FIRST_PLUGIN = 256;

  private static final int CHECKSUM_BYTES = 4;

  private final List<Filter> filters;

  private record Filter(int id, int[] settings) {}

  private ChunkFilters(List<Filter> filters) {
    this.filters = filters;
  }

  static ChunkFilters none() {
    return new ChunkFilters(List.of());
  }

  static ChunkFilters of(ObjectMessages dataset) throws IOException {
    Optional<ByteBuffer> message = dataset.find(ObjectMessages.FILTERS);
    return message.isPresent() ? read(message.get()) : none();
  }

  private static ChunkFilters read(ByteBuffer message) {
    boolean old = message.get() == 1;
    int count = Byte.toUnsignedInt(message.get());
    message.position(message.position() + (old ? 6 : 0));
    List<Filter> filters = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int id = Short.toUnsignedInt(message.getShort());
      int nameBytes = old || id >= FIRST_PLUGIN ? Short.toUnsignedInt(message.getShort()) : 0;
      message.getShort();
      int[] settings = new int[Short.toUnsignedInt(message.getShort())];
      message.position(message.position() + nameBytes);
      for (int j = 0; j < settings.length; j++) {
        settings[j] = message.getInt();
      }
      if (old && settings.length % 2 == 1) {
        message.getInt();
      }
      filters.add(new Filter(id, settings));
    }
    return new ChunkFilters(filters);
  }

  /**
   * Reverses the filters.
   *
   * @param skipped bit i is set if filter i was not applied
   * @param length bytes of the decoded chunk
   * @throws UnreadableException if a filter is not supported or the data is damaged
   */
  byte[] decode(byte[] stored, int skipped, int length) throws IOException {
    int[] lengths = lengths(skipped, length);
    byte[] data = stored;
    for (int i = filters.size() - 1; i >= 0; i--) {
      if (applied(i, skipped)) {
        data = decode(filters.get(i), data, lengths[i]);
      }
    }
    if (data.length != length) {
      throw UnreadableException.damaged("a chunk has " + data.length + " bytes instead of " + length);
    }
    return data;
  }

  private static boolean applied(int filter, int skipped) {
    return filter >= Integer.SIZE || (skipped & 1 << filter) == 0;
  }

  /** Input size of each filter in bytes; -1 if an earlier filter compressed the chunk, so that the size is unknown. */
  private int[] lengths(int skipped, int length) {
    int[] lengths = new int[filters.size()];
    int bytes = length;
    for (int i = 0; i < lengths.length; i++) {
      lengths[i] = bytes;
      if (applied(i, skipped) && bytes >= 0) {
        bytes = switch (filters.get(i).id) {
          case SHUFFLE -> bytes;
          case FLETCHER32 -> bytes + CHECKSUM_BYTES;
          default -> -1;
        };
      }
    }
    return lengths;
  }

  private static byte[] decode(Filter filter, byte[] data, int length) throws IOException {
    return switch (filter.id) {
      case SHUFFLE -> unshuffle(data, filter.settings[0]);
      case FLETCHER32 -> withoutChecksum(data);
      case DEFLATE -> inflate(data, requireKnown(length));
      case LZF -> decompressLzf(data, requireKnown(length));
      case LZ4 -> Lz4Blocks.decode(data, requireKnown(length));
      case BITSHUFFLE -> BitShuffle.decode(data, filter.settings, requireKnown(length));
      default -> throw unsupported(filter.id);
    };
  }

  private static int requireKnown(int length) throws IOException {
    if (length < 0) {
      throw UnreadableException.unsupported("is compressed twice");
    }
    return length;
  }

  private static UnreadableException unsupported(int id) {
    String name = switch (id) {
      case 4 -> "szip";
      case 5 -> "n-bit";
      case 6 -> "scale-offset";
      case 307 -> "bzip2";
      case 32001 -> "Blosc";
      case 32013 -> "ZFP";
      case 32015 -> "Zstandard";
      case 32026 -> "Blosc2";
      default -> "an unknown filter";
    };
    String form = "is compressed with " + name + " (HDF5 filter " + id + ")";
    return id < FIRST_PLUGIN
        ? UnreadableException.unsupported(form)
        : UnreadableException.unsupported(form, "save it again without compression or with gzip, in the program that wrote it");
  }

  /**
   * The shuffle filter, which stores the first bytes of all numbers, then the second bytes, and so on. The data are whole numbers of this
   * size. The filter of jHDF takes longer than the compression that follows.
   */
  static byte[] shuffle(byte[] data, int size) {
    byte[] result = new byte[data.length];
    int count = data.length / size;
    for (int part = 0; part < size; part++) {
      copy(data, part, size, result, part * count, 1, count);
    }
    return result;
  }

  /** Reverses {@link #shuffle}. An incomplete number at the end is not shuffled. */
  private static byte[] unshuffle(byte[] data, int size) {
    byte[] result = new byte[data.length];
    int count = data.length / size;
    byte[] zeros = new byte[count];
    for (int part = 0; part < size; part++) {
      int from = part * count;
      if (!Arrays.equals(data, from, from + count, zeros, 0, count)) { // the high bytes of integers are often all 0
        copy(data, from, 1, result, part, size, count);
      }
    }
    System.arraycopy(data, count * size, result, count * size, data.length - count * size);
    return result;
  }

  private static void copy(byte[] source, int from, int sourceStride, byte[] target, int at, int targetStride, int count) {
    for (int i = 0; i < count; i++) {
      target[at + i * targetStride] = source[from + i * sourceStride];
    }
  }

  private static byte[] withoutChecksum(byte[] data) throws IOException {
    int length = data.length - CHECKSUM_BYTES;
    int stored = (int) MetadataReader.unsigned(ByteBuffer.wrap(data, length, CHECKSUM_BYTES), CHECKSUM_BYTES);
    int computed = fletcher32(data, length);
    int legacyChecksum = Integer.rotateLeft(Integer.reverseBytes(computed), Short.SIZE);
    if (stored != computed && stored != legacyChecksum) {
      throw UnreadableException.damaged("a chunk has the wrong checksum");
    }
    return Arrays.copyOf(data, length);
  }

  private static int fletcher32(byte[] data, int length) {
    long sum = 0;
    long sumOfSums = 0;
    for (int i = 0; i < length; i += 2) {
      sum += (data[i] & 0xFF) << 8 | (i + 1 < length ? data[i + 1] & 0xFF : 0);
      sum = (sum & 0xFFFF) + (sum >> 16);
      sumOfSums += sum;
      sumOfSums = (sumOfSums & 0xFFFF) + (sumOfSums >> 16);
    }
    return (int) (sumOfSums << 16 | sum);
  }

  private static byte[] inflate(byte[] data, int length) throws IOException {
    Inflater inflater = new Inflater();
    try {
      inflater.setInput(data);
      byte[] result = new byte[length];
      int done = 0;
      int count;
      do {
        count = inflater.inflate(result, done, length - done);
        done += count;
      } while (count > 0);
      if (done < length || inflater.inflate(new byte[1]) > 0 || !inflater.finished()) {
        throw UnreadableException.damaged("a decompressed chunk has the wrong length");
      }
      return result;
    } catch (DataFormatException e) {
      throw UnreadableException.damaged("a chunk cannot be decompressed");
    } finally {
      inflater.end();
    }
  }

  /** LZF data is a sequence of literals (up to 32 bytes) and of references to earlier bytes. */
  private static byte[] decompressLzf(byte[] data, int length) throws IOException {
    byte[] result = new byte[length];
    int at = 0;
    ByteBuffer packed = ByteBuffer.wrap(data);
    while (packed.hasRemaining()) {
      int control = packed.get() & 0xFF;
      int count = control >> 5;
      if (count == 0) {
        packed.get(result, at, control + 1);
        at += control + 1;
        continue;
      }
      count += 2 + (count == 7 ? packed.get() & 0xFF : 0);
      int back = ((control & 0x1F) << 8) + (packed.get() & 0xFF) + 1;
      for (int end = at + count; at < end; at++) {
        result[at] = result[at - back];
      }
    }
    if (at != length) {
      throw UnreadableException.damaged("a decompressed chunk has the wrong length");
    }
    return result;
  }
}

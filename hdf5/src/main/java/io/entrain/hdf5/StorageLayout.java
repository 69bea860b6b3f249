package io.entrain.hdf5;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/** How the data of a dataset is stored in the file. */
sealed interface StorageLayout {
  /** Inside the metadata of the dataset. */
  record Compact(ByteBuffer data) implements StorageLayout {}

  /** Contiguously, starting at an address; {@link MetadataReader#UNDEFINED} if nothing was written. */
  record Contiguous(long address) implements StorageLayout {}

  /**
   * In chunks.
   *
   * @param index type of the chunk index
   * @param address address of the chunk index; {@link MetadataReader#UNDEFINED} if nothing was written
   * @param chunk size of a chunk in each dimension
   * @param edgesUnfiltered whether chunks that cross the edge of the dataset are stored without filters
   * @param single the only chunk, for {@link Index#SINGLE}
   */
  record Chunked(Index index, long address, int[] chunk, boolean edgesUnfiltered, Optional<StoredChunk> single) implements StorageLayout {}

  /** Types of chunk indexes. */
  enum Index {
    TREE_1,
    SINGLE,
    IMPLICIT,
    FIXED_ARRAY,
    EXTENSIBLE_ARRAY,
    TREE_2
  }

  /** Decodes the layout message of a dataset. Version 5 only widens the entries of chunk indexes, which state their own width. */
  static StorageLayout read(ByteBuffer message, MetadataReader file) throws IOException {
    int version = message.get();
    return switch (version) {
      case 1, 2 -> readOld(message, file);
      case 3, 4, 5 -> {
        int kind = message.get();
        yield switch (kind) {
          case 0 -> compact(message, Short.toUnsignedInt(message.getShort()));
          case 1 -> new Contiguous(file.address(message));
          case 2 -> version == 3 ? inTree1(message, file) : chunked(message, file);
          case 3 -> throw UnreadableException.unsupported("is a virtual dataset, a view of other files");
          default -> throw UnreadableException.damaged("it has an invalid layout");
        };
      }
      default -> throw UnreadableException.unsupported("has a layout of a newer HDF5 version");
    };
  }

  private static StorageLayout readOld(ByteBuffer message, MetadataReader file) throws IOException {
    int numbers = message.get();
    int kind = message.get();
    message.position(message.position() + 5);
    long address = kind == 0 ? MetadataReader.UNDEFINED : file.address(message);
    int[] extents = extents(message, numbers, Integer.BYTES);
    return switch (kind) {
      case 0 -> compact(message, message.getInt());
      case 1 -> new Contiguous(address);
      case 2 -> new Chunked(Index.TREE_1, address, chunk(extents), false, Optional.empty());
      default -> throw UnreadableException.damaged("it has an invalid layout");
    };
  }

  private static StorageLayout compact(ByteBuffer message, int size) {
    return new Compact(message.slice(message.position(), size));
  }

  private static StorageLayout inTree1(ByteBuffer message, MetadataReader file) throws IOException {
    int numbers = message.get();
    long address = file.address(message);
    return new Chunked(Index.TREE_1, address, chunk(extents(message, numbers, Integer.BYTES)), false, Optional.empty());
  }

  private static StorageLayout chunked(ByteBuffer message, MetadataReader file) throws IOException {
    int flags = message.get();
    int numbers = message.get();
    int[] extents = extents(message, numbers, message.get());
    Index index = switch (message.get()) {
      case 1 -> Index.SINGLE;
      case 2 -> Index.IMPLICIT;
      case 3 -> Index.FIXED_ARRAY;
      case 4 -> Index.EXTENSIBLE_ARRAY;
      case 5 -> Index.TREE_2;
      default -> throw UnreadableException.unsupported("has a chunk index of a newer HDF5 version");
    };
    long size = IntStream.of(extents).asLongStream().reduce(1, Math::multiplyExact);
    int skippedFilters = 0;
    switch (index) {
      case SINGLE -> {
        if ((flags & 2) != 0) {
          size = file.length(message);
          skippedFilters = message.getInt();
        }
      }
      case FIXED_ARRAY -> message.get();
      case EXTENSIBLE_ARRAY -> message.position(message.position() + 5);
      case TREE_2 -> message.position(message.position() + 6);
      case IMPLICIT, TREE_1 -> {}
    }
    long address = file.address(message);
    Optional<StoredChunk> single = index == Index.SINGLE ? Optional.of(new StoredChunk(address, size, skippedFilters)) : Optional.empty();
    return new Chunked(index, address, chunk(extents), (flags & 1) != 0, single);
  }

  private static int[] extents(ByteBuffer message, int numbers, int bytes) {
    int[] extents = new int[numbers];
    for (int i = 0; i < numbers; i++) {
      extents[i] = Math.toIntExact(MetadataReader.unsigned(message, bytes));
    }
    return extents;
  }

  /** Removes the last entry, which is the size of an element. */
  private static int[] chunk(int[] extents) throws IOException {
    int[] chunk = Arrays.copyOf(extents, extents.length - 1);
    if (Arrays.stream(chunk).anyMatch(extent -> extent <= 0)) {
      throw UnreadableException.damaged("its chunks are empty");
    }
    return chunk;
  }
}

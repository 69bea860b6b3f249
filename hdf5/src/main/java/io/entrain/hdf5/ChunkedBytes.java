package io.entrain.hdf5;

import io.jhdf.storage.HdfBackingStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The bytes of a chunked dataset. Reads one slab at a time: a contiguous part of the dataset, assembled from chunks. If memory allows, a
 * slab is as thick as a chunk, so that sequential reading decompresses each chunk only once.
 */
final class ChunkedBytes implements DatasetBytes {
  /** Memory limit for a slab, in bytes. */
  static final long MAX_SLAB_BYTES = Math.clamp(Runtime.getRuntime().maxMemory() / 8, 1 << 24, 1 << 30);

  private final ChunkGrid grid;
  private final ChunkReader chunks;
  private final Optional<FillValue> fill;
  private final int elementBytes;
  private final long maxSlabBytes;
  /** Bytes per step along each dimension. */
  private final long[] steps;
  /**
   * The dimension along which the dataset is cut into slabs. A slab covers one index of each earlier dimension, at most one chunk along
   * this dimension, and all later dimensions completely.
   */
  private final int slabAxis;

  /** Start of the slab in each dimension (inclusive), and its end (exclusive). */
  private final long[] first;
  private final long[] end;
  private byte[] slab = new byte[0];
  private long slabStart;
  /** Number of valid bytes in {@code slab}: all, or 0 until it is assembled. */
  private int loaded;

  /**
   * Opens a dataset with at least one element.
   *
   * @param maxSlabBytes maximum size of a slab; at least one element
   * @throws UnreadableException if the dataset was never written, is damaged or has an unsupported format
   */
  ChunkedBytes(HdfBackingStorage file, DatasetHeader dataset, StorageLayout.Chunked layout, long maxSlabBytes) throws IOException {
    int axes = dataset.shape().length;
    if (layout.chunk().length != axes) {
      throw UnreadableException.damaged("its chunks have a different number of dimensions");
    }
    grid = new ChunkGrid(dataset.shape(), dataset.maxShape(), layout.chunk());
    chunks = new ChunkReader(file, dataset, grid, layout);
    elementBytes = dataset.elementBytes();
    this.maxSlabBytes = maxSlabBytes;
    fill = FillValue.of(dataset);
    if (chunks.isEmpty()) {
      FillValue.requireUserDefined(fill);
    }
    first = new long[axes];
    end = new long[axes];
    steps = new long[axes];
    long step = elementBytes;
    for (int axis = axes - 1; axis >= 0; axis--) {
      steps[axis] = step;
      step = Math.multiplyExact(step, grid.shape()[axis]);
    }
    slabAxis = (int) IntStream.range(0, axes - 1).takeWhile(axis -> steps[axis] > maxSlabBytes || layout.chunk()[axis] == 1).count();
  }

  @Override
  public void read(long from, ByteBuffer buffer) throws IOException {
    long at = from;
    while (buffer.hasRemaining()) {
      if (at < slabStart || at >= slabStart + loaded) {
        loadSlab(at);
      }
      int begin = (int) (at - slabStart);
      int count = Math.min(buffer.remaining(), loaded - begin);
      buffer.put(slab, begin, count);
      at += count;
    }
  }

  /** Assembles the slab that contains byte {@code at} of the dataset. */
  private void loadSlab(long at) throws IOException {
    loaded = 0;
    slab = new byte[0];
    locateSlab(at);
    slab = new byte[(int) ((end[slabAxis] - first[slabAxis]) * steps[slabAxis])];
    fill.filter(FillValue::userDefined).ifPresent(value -> value.fill(ByteBuffer.wrap(slab)));
    long[] position = new long[first.length];
    Arrays.setAll(position, axis -> first[axis] / grid.chunk()[axis]);
    int axis;
    do {
      Optional<byte[]> chunk = chunks.read(position);
      if (chunk.isPresent()) {
        copy(chunk.get(), position, 0, 0, 0);
      } else if (fill.isEmpty()) {
        throw UnreadableException.undefined();
      }
      axis = position.length - 1;
      while (axis > slabAxis && ++position[axis] * grid.chunk()[axis] >= end[axis]) {
        position[axis--] = 0;
      }
    } while (axis > slabAxis);
    loaded = slab.length;
  }

  /** Sets the bounds of the slab that contains byte {@code at}. */
  private void locateSlab(long at) {
    long left = at;
    slabStart = 0;
    for (int axis = 0; axis < first.length; axis++) {
      first[axis] = axis <= slabAxis ? left / steps[axis] : 0;
      end[axis] = axis < slabAxis ? first[axis] + 1 : grid.shape()[axis];
      left %= steps[axis];
    }
    int extent = grid.chunk()[slabAxis];
    long thickness = Math.min(extent, maxSlabBytes / steps[slabAxis]);
    long chunkStart = first[slabAxis] / extent * extent;
    first[slabAxis] -= (first[slabAxis] - chunkStart) % thickness;
    end[slabAxis] = Math.min(end[slabAxis], Math.min(chunkStart + extent, first[slabAxis] + thickness));
    for (int axis = 0; axis < first.length; axis++) {
      slabStart += first[axis] * steps[axis];
    }
  }

  /**
   * Copies the intersection of a chunk and the slab to the slab.
   *
   * @param axis dimension to iterate over
   * @param from index in the chunk over all earlier dimensions
   * @param to index in the slab over all earlier dimensions
   */
  private void copy(byte[] chunk, long[] position, int axis, long from, long to) {
    long origin = position[axis] * grid.chunk()[axis];
    long begin = Math.max(first[axis], origin);
    long count = Math.min(end[axis], origin + grid.chunk()[axis]) - begin;
    long chunkAt = from * grid.chunk()[axis] + begin - origin;
    long slabAt = to * (end[axis] - first[axis]) + begin - first[axis];
    if (axis == first.length - 1) {
      System.arraycopy(chunk, (int) (chunkAt * elementBytes), slab, (int) (slabAt * elementBytes), (int) (count * elementBytes));
      return;
    }
    for (long i = 0; i < count; i++) {
      copy(chunk, position, axis + 1, chunkAt + i, slabAt + i);
    }
  }
}

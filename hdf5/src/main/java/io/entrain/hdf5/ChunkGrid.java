package io.entrain.hdf5;

import java.io.IOException;
import java.util.stream.IntStream;

/**
 * How a dataset is divided into chunks. Chunks at the edges are stored in full size, although a part of them is outside the dataset.
 *
 * @param shape current size of each dimension
 * @param maxShape maximum size of each dimension; {@link #UNLIMITED} if there is no limit
 * @param chunk size of a chunk in each dimension
 */
record ChunkGrid(long[] shape, long[] maxShape, int[] chunk) {
  static final long UNLIMITED = -1;

  int axes() {
    return shape.length;
  }

  /** Number of elements in a chunk. */
  long chunkLength() {
    return IntStream.of(chunk).asLongStream().reduce(1, Math::multiplyExact);
  }

  boolean contains(long[] position) {
    return IntStream.range(0, axes()).allMatch(axis -> position[axis] >= 0 && position[axis] < Math.ceilDiv(shape[axis], chunk[axis]));
  }

  /** Whether a part of a chunk is outside the dataset. */
  boolean crossesEdge(long[] position) {
    return IntStream.range(0, axes()).anyMatch(axis -> (position[axis] + 1) * chunk[axis] > shape[axis]);
  }

  /** By how much the number of a chunk increases with each step along a dimension, if chunks are numbered by the current size. */
  long[] currentStrides() {
    return strides(shape, 0);
  }

  /**
   * As {@link #currentStrides}, if chunks are numbered by the maximum size, as in array indexes. An unlimited dimension counts as the
   * first.
   */
  long[] maxStrides() throws IOException {
    int[] unlimited = IntStream.range(0, axes()).filter(axis -> maxShape[axis] == UNLIMITED).toArray();
    if (unlimited.length > 1) {
      throw UnreadableException.damaged("it has several unlimited dimensions, and its chunk index allows only one");
    }
    return strides(maxShape, unlimited.length == 0 ? 0 : unlimited[0]);
  }

  static long number(long[] position, long[] strides) {
    long number = 0;
    for (int axis = 0; axis < position.length; axis++) {
      number += position[axis] * strides[axis];
    }
    return number;
  }

  private long[] strides(long[] extent, int first) {
    long[] strides = new long[axes()];
    long stride = 1;
    for (int axis = axes() - 1; axis >= 0; axis--) {
      if (axis != first) {
        strides[axis] = stride;
        stride = Math.multiplyExact(stride, Math.ceilDiv(extent[axis], chunk[axis]));
      }
    }
    strides[first] = stride;
    return strides;
  }
}

// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.network.NeuronRange;
import java.util.stream.IntStream;

/**
 * The covariances P of a batch as whole squares, with their pending updates. Kernels read and write the fields directly.
 *
 * <p>A square is stored in strips of 16 columns, each from its first row to its last. So a part of a row fills a cache line, and an update
 * of the square goes through memory in one direction.
 */
final class FloatRowBatch {
  /**
   * Number of updates that can be pending. With more, P is read as a whole less often, but each product takes more into account: here up to
   * twelve, which are read four at a time.
   */
  static final int DEPTH = 13;

  static final int BEGIN = FloatPackedKernel.BEGIN;
  static final int LANES = LaneLayout.LANES;
  static final int TILE = LANES * LANES;

  /** Rows that are updated together. */
  static final int ROWS = 4;

  final int inputs;

  /** Number of rows. Those after the last input are zero. */
  final int height;

  /** Length of a row. The numbers after the last input are zero. */
  final int width;

  /** Lanes in use, which are the first ones. Only these have a square. */
  final int lanes;

  final float[] squares;

  /** Vectors in the layout of {@link FloatPackedKernel}, with as many inputs as a row has. */
  final float[] pending;

  /** Number of pending vectors. */
  int steps;

  /** {@code 1 / sqrt(1 + r'k)} of each lane in the last update. */
  final float[] scales = new float[LANES];

  /** {@code learns}: false for a copy, which has P alone. */
  FloatRowBatch(LaneLayout layout, int batch, boolean learns) {
    inputs = layout.inputs(batch);
    height = height(inputs);
    width = width(inputs);
    lanes = (int) IntStream.range(0, LANES).filter(lane -> layout.members(batch, lane) > 0).count();
    squares = new float[Math.toIntExact(BEGIN + (long) lanes * height * width)];
    pending = new float[learns ? vector(DEPTH) : 0];
  }

  static int height(int inputs) {
    return Math.ceilDiv(inputs, ROWS) * ROWS;
  }

  static int width(int inputs) {
    return NeuronRange.padded(inputs);
  }

  /** Place of an input of a lane in a vector of tiles. A tile has 16 inputs: first those of lane 0, then those of lane 1, and so on. */
  static int inTiles(int lane, int input) {
    return (input & -LANES) * LANES + lane * LANES + (input & (LANES - 1));
  }

  /** Index of an element in {@link #squares}. */
  int index(int lane, int row, int column) {
    return BEGIN + (lane * width + (column & -LANES)) * height + row * LANES + (column & (LANES - 1));
  }

  /** Index at which a vector begins in {@link #pending}; the oldest is 0. */
  int vector(int step) {
    return BEGIN + step * width * LANES;
  }
}

// Template: the double-precision twin is generated from this file.
package io.entrain.learning;

import java.util.stream.IntStream;

/**
 * The covariances P of a batch as whole squares, with their pending updates. Kernels read and write the fields directly.
 *
 * <p>Pending vectors are stored in tiles of 16 inputs: first those of lane 0, then those of lane 1, and so on. So a cache line has
 * neighbouring inputs of one lane, as it has in a row of P.
 */
final class FloatRowBatch {
  /** Number of updates that can be pending. With more, P is read as a whole less often, but each product takes more into account. */
  static final int DEPTH = 16;

  static final int BEGIN = FloatPackedKernel.BEGIN;
  static final int LANES = LaneLayout.LANES;
  static final int TILE = LANES * LANES;

  final int inputs;

  /** Length of a row. The numbers after the last input are zero. */
  final int width;

  /** Lanes in use, which are the first ones. Only these have a square. */
  final int lanes;

  final float[] squares;
  final float[] pending;

  /** Number of pending vectors. */
  int steps;

  /** Spike traces of the last update, a vector of {@link FloatPackedKernel}. */
  final float[] traces;

  /** {@code 1 / sqrt(1 + r'k)} of each lane in the last update. */
  final float[] scales = new float[LANES];

  /** {@code learns}: false for a copy, which has P alone. */
  FloatRowBatch(LaneLayout layout, int batch, boolean learns) {
    inputs = layout.inputs(batch);
    width = width(inputs);
    lanes = (int) IntStream.range(0, LANES).filter(lane -> layout.members(batch, lane) > 0).count();
    squares = new float[Math.toIntExact(BEGIN + (long) lanes * inputs * width)];
    pending = new float[learns ? vector(DEPTH) : 0];
    traces = new float[learns ? FloatPackedKernel.vectorLength(inputs) : 0];
  }

  static int width(int inputs) {
    return Math.ceilDiv(inputs, LANES) * LANES;
  }

  /** Place of an input of a lane in a vector of tiles. */
  static int inTiles(int lane, int input) {
    return (input & -LANES) * LANES + lane * LANES + (input & (LANES - 1));
  }

  /** Lane of a place in a vector of tiles. */
  static int laneAt(int place) {
    return (place >>> 4) & (LANES - 1);
  }

  /** Index at which a row of a lane begins in {@link #squares}. */
  int row(int lane, int input) {
    return BEGIN + (lane * inputs + input) * width;
  }

  /** Index at which a vector begins in {@link #pending}; the oldest is 0. */
  int vector(int step) {
    return BEGIN + step * width * LANES;
  }
}

package io.entrain.training.experiment;

import io.entrain.engine.linalg.RealArray;
import io.entrain.hdf5.NumericDataset;

/** Reads and checks arrays in the precision of the state. */
final class RealDatasets {
  private RealDatasets() {}

  /** Index of the first of {@code count} numbers that is NaN or infinite; -1 if there is none. */
  static int notFinite(RealArray values, int count) {
    switch (values) {
      case RealArray.Float32(float[] singles) -> {
        for (int i = areFinite(singles, count) ? count : 0; i < count; i++) {
          if (!Float.isFinite(singles[i])) {
            return i;
          }
        }
      }
      case RealArray.Float64(double[] doubles) -> {
        for (int i = 0; i < count; i++) {
          if (!Double.isFinite(doubles[i])) {
            return i;
          }
        }
      }
    }
    return -1;
  }

  /** A loop without an early exit, for which the compiler uses vector instructions. */
  private static boolean areFinite(float[] values, int count) {
    int largestBits = 0;
    for (int i = 0; i < count; i++) {
      largestBits = Math.max(largestBits, Float.floatToRawIntBits(values[i]) & Integer.MAX_VALUE);
    }
    return Float.isFinite(Float.intBitsToFloat(largestBits));
  }

  /** Reads {@code count} numbers, starting with element {@code from}, to the beginning of {@code target}. */
  static void read(NumericDataset dataset, long from, RealArray target, int count) {
    switch (target) {
      case RealArray.Float32(float[] singles) -> dataset.read(from, singles, 0, count);
      case RealArray.Float64(double[] doubles) -> dataset.read(from, doubles, 0, count);
    }
  }
}

package io.entrain.recordings.conversion;

import java.util.HexFormat;

/** A checksum of activity that ignores rounding errors. */
final class ActivityChecksum {
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  /** Times count in whole microseconds. With this offset, no usual sampling rate puts a spike where a rounding error would matter. */
  static final double OFFSET_US = 0.4142;

  private long state;

  /** Adds numbers in single precision. */
  void addCounts(double[] counts) {
    for (double count : counts) {
      add(Float.floatToIntBits((float) count));
    }
  }

  void addTimes(double[] timesS) {
    for (double timeS : timesS) {
      add((long) (1e6 * timeS + OFFSET_US));
    }
  }

  /** Each step is invertible, so a change of one value always changes the result. */
  private void add(long value) {
    state = Long.rotateLeft((state + value + 1) * MULTIPLIER, 31);
  }

  String text() {
    return HexFormat.of().toHexDigits(state);
  }
}

package io.entrain.conversion;

import io.entrain.recording.ConvertedRecording.Timing;
import io.entrain.session.Recording;
import io.entrain.session.SpikeRecording;
import java.util.HexFormat;

/** Computes a checksum of the unsmoothed activity in trials. It depends neither on the format of the source nor on the conditions. */
final class ActivityChecksum {
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;
  /** Times count in whole microseconds. With this offset, no usual sampling rate puts a spike where a rounding error would matter. */
  static final double OFFSET_US = 0.4142;

  private long state;

  private ActivityChecksum() {}

  /** {@code units}: those that are kept. */
  static String of(Recording recording, Observation observation, TrialPlan plan, int[] units, Timing timing) {
    ActivityChecksum checksum = new ActivityChecksum();
    double[] counts = new double[timing.rows()];
    for (int trial : plan.choice().kept()) {
      double fromS = plan.zeroS()[trial] + timing.startS();
      for (int unit : units) {
        observation.count(trial, unit, fromS, counts);
        for (double count : counts) {
          checksum.add(Float.floatToIntBits((float) count));
        }
        if (recording instanceof SpikeRecording spikes) {
          int end = spikes.first(unit, fromS + timing.rows() * timing.binWidthS());
          for (int spike = spikes.first(unit, fromS); spike < end; spike++) {
            checksum.add((long) (1e6 * (spikes.times()[spike] - fromS) + OFFSET_US));
          }
        }
      }
    }
    return HexFormat.of().toHexDigits(checksum.state);
  }

  /** The checksum of some numbers in single precision. */
  static long of(double[] values) {
    ActivityChecksum checksum = new ActivityChecksum();
    for (double value : values) {
      checksum.add(Float.floatToIntBits((float) value));
    }
    return checksum.state;
  }

  /** Each step is invertible, so a change of one value always changes the result. */
  private void add(long value) {
    state = Long.rotateLeft((state + value + 1) * MULTIPLIER, 31);
  }
}

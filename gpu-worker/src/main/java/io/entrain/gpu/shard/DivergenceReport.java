package io.entrain.gpu.shard;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import java.lang.foreign.MemorySegment;
import java.util.Optional;

/** Where kernels report the first number that has diverged, see divergence.cuh. */
record DivergenceReport(DeviceBuffer buffer) {
  private static final int PLACE_SHIFT = 2;
  private static final int STEP_SHIFT = 34;
  private static final long NONE = -1;

  /**
   * A number that has diverged.
   *
   * @param place says which number of which neuron it is
   * @param value infinite, with the sign of the number, or NaN
   */
  record Diverged(int step, int place, double value) {}

  static DivergenceReport allocate(Device device) {
    return new DivergenceReport(device.copyOf(new long[] {NONE}));
  }

  /** The first report since the last call. */
  Optional<Diverged> take() {
    long[] reported = new long[1];
    buffer.read(0, MemorySegment.ofArray(reported));
    if (reported[0] == NONE) {
      return Optional.empty();
    }
    buffer.fill((int) NONE);
    double value =
        switch ((int) reported[0] & 3) {
          case 0 -> Double.POSITIVE_INFINITY;
          case 1 -> Double.NEGATIVE_INFINITY;
          default -> Double.NaN;
        };
    return Optional.of(new Diverged((int) (reported[0] >>> STEP_SHIFT), (int) (reported[0] >>> PLACE_SHIFT), value));
  }
}

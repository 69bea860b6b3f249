package io.entrain.gpu.shard;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import java.lang.foreign.MemorySegment;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Where kernels report the first number of each trial that has diverged, see divergence.cuh. */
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
  record Diverged(int trial, int step, int place, double value) {}

  static DivergenceReport allocate(Device device, int trials) {
    return new DivergenceReport(device.copyOf(LongStream.generate(() -> NONE).limit(trials).toArray()));
  }

  /** The first report since the last call, of the first trial that has one. */
  Optional<Diverged> take() {
    long[] reports = new long[(int) (buffer.bytes() / Long.BYTES)];
    buffer.read(0, MemorySegment.ofArray(reports));
    int trial = IntStream.range(0, reports.length).filter(index -> reports[index] != NONE).findFirst().orElse(-1);
    if (trial < 0) {
      return Optional.empty();
    }
    long report = reports[trial];
    buffer.fill((int) NONE);
    double value =
        switch ((int) report & 3) {
          case 0 -> Double.POSITIVE_INFINITY;
          case 1 -> Double.NEGATIVE_INFINITY;
          default -> Double.NaN;
        };
    return Optional.of(new Diverged(trial, (int) (report >>> STEP_SHIFT), (int) (report >>> PLACE_SHIFT), value));
  }
}

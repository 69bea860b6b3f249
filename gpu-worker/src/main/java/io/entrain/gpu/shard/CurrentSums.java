package io.entrain.gpu.shard;

import io.entrain.engine.simulation.CurrentObserver;
import io.entrain.engine.simulation.RollingAverage;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.layout.TrialSegments;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Passes the sums of a sampled current to an observer on the host, several in each copy. */
final class CurrentSums extends DeviceSampler {
  private final RollingAverage average;
  private final int neurons;
  private final DeviceBuffer buffer;

  /** The complete sums in the buffer. */
  private final List<Sum> unread = new ArrayList<>();

  private record Sum(int firstStep, int samples) {}

  /** {@code buffer}: has {@link TrialSegments#CURRENT_SUMS} zeros for each neuron, before and after the trial. */
  CurrentSums(CurrentObserver observer, int neurons, DeviceBuffer buffer) {
    super(observer);
    average = observer.delegateSampling();
    this.neurons = neurons;
    this.buffer = buffer;
  }

  @Override
  long sumAddress() {
    return buffer.address() + (long) unread.size() * neurons * Double.BYTES;
  }

  @Override
  void takeSums(int step, int count) {
    unread.add(new Sum(step, count));
    if (unread.size() == TrialSegments.CURRENT_SUMS) {
      read();
    }
  }

  @Override
  void finish() {
    read();
  }

  private void read() {
    double[] sums = new double[unread.size() * neurons];
    buffer.read(0, MemorySegment.ofArray(sums));
    buffer.fill(0);
    for (int i = 0; i < unread.size(); i++) {
      average.addSum(unread.get(i).firstStep(), unread.get(i).samples(), Arrays.copyOfRange(sums, i * neurons, (i + 1) * neurons));
    }
    unread.clear();
  }
}

package io.entrain.gpu.shard;

import io.entrain.engine.simulation.CorrelationMeter;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.network.NeuronRange;
import java.lang.foreign.MemorySegment;

/** Measures the correlation of a current with its target on the device, in one trial, with the bits of {@link CorrelationMeter}. */
final class DeviceCorrelation extends DeviceSampler {
  private static final int THREADS = 128;

  /** Means and sums of squared deviations, for each neuron. */
  private static final int MOMENTS = 5;

  private final CorrelationMeter.OfRange meter;
  private final NeuronRange range;
  private final DeviceTargets targets;
  private final DeviceBuffer samples;
  private final DeviceBuffer rows;
  private final DeviceBuffer moments;
  private final Kernel addSamples;
  private final Kernel correlate;
  private final KernelArguments arguments = new KernelArguments();

  /** Number of samples of each open row: {@code [row % ring]}. */
  private final int[] samplesOfRow;

  private int completeRows;

  /** {@code samples}: has a zero for each neuron, before and after the trial. */
  DeviceCorrelation(Device device, CorrelationMeter.OfRange meter, NeuronRange range, DeviceTargets targets, DeviceBuffer samples) {
    super(meter);
    this.targets = targets;
    this.meter = meter;
    this.range = range;
    this.samples = samples;
    samplesOfRow = new int[window.overlappingRows()];
    rows = device.doubles((long) samplesOfRow.length * range.size());
    moments = device.doubles((long) MOMENTS * range.size());
    addSamples = device.kernel("add_samples");
    correlate = device.kernel("correlate");
  }

  @Override
  long sumAddress() {
    return samples.address();
  }

  /** Adds the samples to their rows. */
  @Override
  void takeSums(int step, int count) {
    int firstRow = firstRow(step);
    int lastRow = window.lastRow(step);
    complete(firstRow);
    arguments.clear().pointer(samples).pointer(rows).int32(range.size()).int32(samplesOfRow.length).int32(firstRow).int32(lastRow);
    addSamples.launch(Launch.of(Math.ceilDiv(range.size(), THREADS), THREADS, 0), arguments);
    for (int row = firstRow; row <= lastRow; row++) {
      samplesOfRow[row % samplesOfRow.length] += count;
    }
  }

  /** Compares all rows before {@code row} with the target. */
  private void complete(int row) {
    for (; completeRows < row; completeRows++) {
      int index = completeRows % samplesOfRow.length;
      arguments.clear().int64(rows.address() + (long) index * range.size() * Double.BYTES);
      arguments.int64(targets.address(meter.targets(), completeRows)).pointer(moments);
      arguments.int32(range.size()).int32(samplesOfRow[index]).int32(completeRows + 1);
      correlate.launch(Launch.of(Math.ceilDiv(range.size(), THREADS), THREADS, 0), arguments);
      samplesOfRow[index] = 0;
    }
  }

  @Override
  void finish() {
    complete(window.rows());
    double[] read = new double[MOMENTS * range.size()];
    moments.read(0, MemorySegment.ofArray(read));
    double[] correlations = new double[range.size()];
    for (int i = 0; i < range.size(); i++) {
      double xx = read[2 * range.size() + i];
      double yy = read[3 * range.size() + i];
      double xy = read[4 * range.size() + i];
      correlations[i] = xx > 0 && yy > 0 ? Math.clamp(xy / Math.sqrt(xx * yy), -1.0, 1.0) : Double.NaN;
    }
    meter.complete(correlations);
  }
}

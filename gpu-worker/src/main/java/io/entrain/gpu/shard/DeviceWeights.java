package io.entrain.gpu.shard;

import io.entrain.engine.learning.DivergenceException;
import io.entrain.engine.learning.WeightStep;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.Parallel;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.PlasticLayout;
import io.entrain.network.SynapseTable;
import java.lang.foreign.MemorySegment;

/** The plastic weights of a range of neurons, and their errors in the last update. */
final class DeviceWeights {
  private static final int LANES = PlasticLayout.LANES;

  private final Device device;
  private final PlasticLayout layout;
  private final DeviceBuffer columns;
  private final DeviceBuffer weights;
  private final DeviceBuffer errors;
  private final DivergenceReport divergence;
  private final DeviceBuffer digest;
  private final DeviceRows rows;
  private final Kernel kernel;
  private final Kernel digestKernel;
  private final KernelArguments arguments = new KernelArguments();

  /** Copies the initial weights; {@code plastic} must have a row for each neuron of the layout. */
  DeviceWeights(Device device, PlasticLayout layout, SynapseTable plastic) {
    this.device = device;
    this.layout = layout;
    RealArray initial = RealArray.allocate(device.precision(), layout.weights());
    Parallel.forEach(layout.range().size(), local -> {
      int row = plastic.begin(layout.range().from() + local);
      for (int input = 0; input < layout.inDegree(local); input++) {
        initial.set(layout.weight(local, input), plastic.weights().get(row + input));
      }
    });
    columns = device.copyOf(layout.columnTable());
    weights = device.copyOf(initial);
    errors = device.reals(layout.range().size(), _ -> Double.NaN);
    divergence = DivergenceReport.allocate(device, 1);
    digest = device.copyOf(new long[1]);
    rows = new DeviceRows(device, layout.range().size(), RowPlaces.ofWeights(layout), weights, "copy_weights");
    kernel = device.kernel("weights");
    digestKernel = device.kernel("digest");
  }

  /** All weights, in the order of {@link PlasticLayout#weight}. */
  DeviceBuffer buffer() {
    return weights;
  }

  DeviceRows rows() {
    return rows;
  }

  /**
   * Corrects all weights: {@code e = w'r + (ue + ui + noise) - target; w = w - e k / (1 + r'k)}, or as {@code weightStep} says. The
   * error of a held neuron counts as 0.
   *
   * @param learned the weights: these, or those before they are limited
   * @param vectors r and k of this update
   * @param targets address of the target currents of all neurons of the range
   */
  void update(
      int step, DeviceBuffer learned, GainVectors vectors, DeviceNeurons neurons, long targets, WeightStep weightStep) {
    if (layout.matrices() == 0) {
      return;
    }
    arguments.clear().pointer(columns).pointer(vectors.r()).pointer(vectors.k()).pointer(learned);
    neurons.currents().addBalanced(arguments);
    arguments.int64(targets).int64(neurons.heldIn(step - 1)); // the currents are those of the step before
    arguments.pointer(errors).pointer(divergence.buffer()).int32(step).int32(code(weightStep));
    kernel.launch(Launch.of(layout.matrices(), LANES, 0), arguments);
  }

  /** The step as weights.cuh numbers it. */
  private static int code(WeightStep step) {
    return switch (step) {
      case NONE -> 0;
      case ORIGINAL -> 1;
      case LEAST_SQUARES -> 2;
    };
  }

  /** Error of each neuron in the last update; NaN for neurons without plastic inputs. */
  double[] errors() {
    return device.read(errors, layout.range().size());
  }

  /** @throws DivergenceException if an error was not finite since the last call */
  void requireFinite() {
    divergence.take().ifPresent(error -> {
      throw new DivergenceException(layout.range().from() + error.place(), error.step(), error.value());
    });
  }

  /** Contribution of the range to the digest of the weights of the network. */
  long digest() {
    rows.synchronise();
    digest.fill(0);
    if (layout.matrices() > 0) {
      arguments.clear().pointer(columns).pointer(weights).pointer(digest).int32(layout.range().from());
      digestKernel.launch(Launch.of(layout.matrices(), LANES, 0), arguments);
    }
    long[] sum = new long[1];
    digest.read(0, MemorySegment.ofArray(sum));
    return sum[0];
  }
}

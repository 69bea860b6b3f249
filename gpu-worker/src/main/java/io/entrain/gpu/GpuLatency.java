package io.entrain.gpu;

import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.gpu.batch.TrialLayout;
import io.entrain.gpu.layout.TriangleLayout;
import java.util.OptionalDouble;

/**
 * Estimates the part of a trial that a GPU cannot shorten by working in parallel.
 *
 * @param step seconds for the barriers of a time step
 * @param exchange seconds to pass the spikes of a synaptic delay through the host
 * @param update seconds to launch the kernels of an update of the weights
 * @param element seconds for each element that one thread reads after the other in such an update
 * @param batchStart seconds in which the driver compiles the kernels for a batch of trials
 */
record GpuLatency(double step, double exchange, double update, double element, double batchStart) {
  /** From the cycles of the kernels in GPGPU-Sim, and 5 to 7 microseconds for a call of the driver. None was measured on a GPU. */
  static final GpuLatency ESTIMATED = new GpuLatency(4e-6, 30e-6, 30e-6, 30e-9, 1);

  static final GpuLatency UNKNOWN = new GpuLatency(0, 0, 0, 0, 0);

  /** Passes over the inputs in an update besides the product with P: two for the gain, and three for the weights. */
  private static final int PASSES = 5;

  /** As {@link Backend#latencySeconds}. */
  double seconds(NetworkSize network, boolean acrossNodes) {
    TimeConfig time = network.config().time();
    double steps = time.steps() * (step + (acrossNodes ? exchange / time.delaySteps() : 0));
    int inputs = network.plasticInputs();
    long product = TriangleLayout.suits(network.config().numerics(), network.inputLists(), inputs) ? inputs : network.covarianceLength();
    return steps + (network.learns() ? time.targetRows() * (update + element * (product + (long) PASSES * inputs)) : 0);
  }

  /** As {@link Backend#batchLatencySeconds}. The trials that run at the same time wait together, and their steps count as no shorter. */
  OptionalDouble batchSeconds(NetworkSize network, long trials, int multiprocessors) {
    TrialLayout layout = TrialLayout.of(network.config());
    long turns = Math.ceilDiv(trials, multiprocessors * layout.trialsPerMultiprocessor());
    return layout.fitsBlock() ? OptionalDouble.of(batchStart + turns * step * layout.time().steps()) : OptionalDouble.empty();
  }
}

package io.entrain.gpu.batch;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.Precision;
import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.layout.Blocks;
import io.entrain.input.FluctuatingCurrents;
import io.entrain.input.TrialCurrents;
import io.entrain.network.NeuronRange;
import org.jspecify.annotations.Nullable;

/**
 * How a block of threads simulates a trial of a network.
 *
 * @param inputs the number of feed-forward neurons
 */
public record TrialLayout(TimeConfig time, int neurons, int inputs, Precision precision) {
  /** Neurons of a thread, as in trials.cuh. */
  private static final int NEURONS_PER_THREAD = 4;

  private static final int MAX_THREADS = 1024;

  /** With at most this number of threads, a kernel can have twice as many registers for each. */
  private static final int MAX_THREADS_WITH_MORE_REGISTERS = 512;

  /** Blocks that a multiprocessor of any device runs at the same time. */
  private static final int MAX_RESIDENT_BLOCKS = 16;

  /** The host makes each matrix of weights in its heap. */
  private static final long MAX_MATRIX_BYTES = 256 << 20;

  static TrialLayout of(NetworkModel model) {
    return new TrialLayout(model.time(), model.neurons(), model.feedForward(), model.numerics().state());
  }

  public static TrialLayout of(ExperimentConfig config) {
    return new TrialLayout(config.time(), config.population().neurons(), config.population().feedForward(), config.numerics().state());
  }

  /** Whether the network is small enough for one block. */
  public boolean fitsBlock() {
    return threads() <= MAX_THREADS && (long) source(neurons + inputs) * columns() * precision.bytes() <= MAX_MATRIX_BYTES;
  }

  /** Whole warps for all neurons. */
  int threads() {
    return Math.ceilDiv(neurons, NEURONS_PER_THREAD * Blocks.WARP) * Blocks.WARP;
  }

  /** Whether the threads are too many for a kernel with more registers. */
  boolean isWide() {
    return threads() > MAX_THREADS_WITH_MORE_REGISTERS;
  }

  /** The number of trials that a multiprocessor simulates at the same time, whichever kernel it runs. */
  public int trialsPerMultiprocessor() {
    return Math.clamp(MAX_THREADS_WITH_MORE_REGISTERS / threads(), 1, MAX_RESIDENT_BLOCKS);
  }

  /** The length of a row of weights: the neurons of all threads. */
  int columns() {
    return NEURONS_PER_THREAD * threads();
  }

  /** The bit of a neuron in the bitmaps of spikes, and its row of weights. Feed-forward neurons begin with a new word. */
  int source(int neuron) {
    return neuron < neurons ? neuron : firstInputWord() * Long.SIZE + neuron - neurons;
  }

  private int firstInputWord() {
    return Math.ceilDiv(neurons, Long.SIZE);
  }

  /** The words of 64 bits in the bitmap of a step. */
  int words() {
    return firstInputWord() + Math.ceilDiv(inputs, Long.SIZE);
  }

  /** The number of rows of some trial currents; 0 if they do not fluctuate. */
  int fluctuationRows(@Nullable TrialCurrents currents) {
    return currents == null || !currents.fluctuates() ? 0 : time.steps() / FluctuatingCurrents.interval(time.dtMs()) + 1;
  }

  NeuronRange range() {
    return new NeuronRange(0, neurons);
  }

  /** Adds the structure {@code TrialLayout}. */
  void addTo(KernelArguments arguments) {
    arguments.int32(neurons).int32(inputs).int32(words()).int32(firstInputWord()).int32(time.steps()).int32(time.targetRows());
  }
}

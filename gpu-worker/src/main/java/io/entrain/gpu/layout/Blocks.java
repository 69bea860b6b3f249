package io.entrain.gpu.layout;

import io.entrain.cell.EquationModel;
import io.entrain.config.EquationCellConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.Precision;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.gpu.driver.DeviceFacts;

/**
 * How a range of neurons is divided among blocks of threads, which simulate its steps. Each block has the same number of neurons, except
 * the last one.
 *
 * @param neuronsPerBlock a multiple of 32
 * @param count number of blocks, at least 1
 */
public record Blocks(int neuronsPerBlock, int count) {
  /** Threads of a warp, and neurons in a word of a bitmap. */
  public static final int WARP = 32;

  /** Threads that a block can have. */
  private static final int MAX_THREADS = 1024;

  /** A block with more neurons than this takes longer than a barrier between blocks. */
  private static final int MOST_NEURONS_ALONE = 512;

  /** With fewer neurons, a block has too little to do between two barriers. */
  private static final int FEWEST_NEURONS = 128;

  /** Up to so many neurons, the step of a block that has their state in its shared memory should take no longer than a barrier. */
  private static final int MAX_NEURONS_IN_SHARED_MEMORY = 4096;

  /** The threads of such a block divide evenly among four spikes or more. */
  private static final int THREAD_MULTIPLE = 256;

  /** A spike has a static and a plastic synapse onto a neuron, unless users repeat synapses. */
  private static final int SYNAPSES_PER_PAIR = 2;

  /** Divides {@code neurons} among the multiprocessors of a device; a small number stays together. */
  private static Blocks divide(int neurons, int multiprocessors) {
    return neurons <= MOST_NEURONS_ALONE
        ? ofSize(neurons, neurons)
        : ofSize(neurons, Math.max(FEWEST_NEURONS, Math.ceilDiv(neurons, multiprocessors)));
  }

  /**
   * A small network has one block, which needs no barrier and leaves the rest of the device to other networks.
   *
   * @param mayStayTogether whether these are all neurons of the network, with built-in cells; equations take too long for one block
   */
  private static Blocks of(int neurons, boolean mayStayTogether, Precision precision, int delaySteps, DeviceFacts facts) {
    if (mayStayTogether && neurons > MOST_NEURONS_ALONE && neurons <= MAX_NEURONS_IN_SHARED_MEMORY) {
      Blocks one = ofSize(neurons, Math.ceilDiv(neurons, THREAD_MULTIPLE) * THREAD_MULTIPLE);
      BlockMemory memory = new BlockMemory(one, precision);
      if (memory.state(delaySteps) + memory.delivery(1, SYNAPSES_PER_PAIR * neurons) <= facts.sharedBytesPerBlock()) {
        return one;
      }
    }
    return divide(neurons, facts.multiprocessors());
  }

  /** The blocks for some neurons of a network that does not exist yet. */
  public static Blocks of(int neurons, ExperimentConfig config, DeviceFacts facts) {
    boolean mayStayTogether = neurons == config.population().neurons() && !(config.dynamics().cell() instanceof EquationCellConfig);
    return of(neurons, mayStayTogether, config.numerics().state(), config.time().delaySteps(), facts);
  }

  /** The blocks for some neurons of a network. */
  public static Blocks of(int neurons, NetworkModel model, DeviceFacts facts) {
    boolean mayStayTogether = neurons == model.neurons() && !(model.constants().cell() instanceof EquationModel);
    return of(neurons, mayStayTogether, model.numerics().state(), model.time().delaySteps(), facts);
  }

  /** Blocks of at least {@code neuronsPerBlock} neurons. */
  public static Blocks ofSize(int neurons, int neuronsPerBlock) {
    int size = Math.max(1, Math.ceilDiv(neuronsPerBlock, WARP)) * WARP;
    return new Blocks(size, Math.max(1, Math.ceilDiv(neurons, size)));
  }

  public int threads() {
    return Math.min(neuronsPerBlock, MAX_THREADS);
  }
}

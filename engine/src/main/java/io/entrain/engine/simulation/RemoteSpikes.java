package io.entrain.engine.simulation;

import io.entrain.engine.synapse.SpikeList;
import io.entrain.network.NeuronRange;
import java.util.List;

/**
 * Exchanges spikes with the processes that simulate the rest of the network, once in every synaptic delay and before every update of the
 * weights. Each exchange covers all steps since the previous one. Used by one thread at a time.
 */
public interface RemoteSpikes {
  /** Neurons that other processes simulate, as ascending ranges. One range may contain several partitions of the other process. */
  List<NeuronRange> ranges();

  /**
   * Sends the spikes of this process in steps {@code first} to {@code last} and waits for those of all other processes.
   *
   * @param trial number of the trial, the same in all processes
   * @param local spikes of the neurons that this process simulates
   * @param meanwhile work that needs no spikes; it runs once, between sending and waiting
   * @throws NetworkPartLostException if another process does not answer, or sends invalid data
   */
  void exchange(int trial, int first, int last, LocalSpikes local, Runnable meanwhile);

  /**
   * Neurons of range {@code index} of {@link #ranges} that fired in {@code step}, a step of the last exchange. Valid until the next
   * exchange.
   */
  SpikeList spikes(int index, int step);

  /** Spikes of the neurons that this process simulates. */
  interface LocalSpikes {
    /** Number of ranges. They ascend by neuron. */
    int ranges();

    SpikeList spikes(int index, int step);
  }
}

package io.entrain.engine.simulation;

import io.entrain.engine.simulation.TrialObserver.RangeObserver;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.network.NeuronRange;
import java.util.List;

/**
 * A range of neurons that one thread simulates at a time: their state and the synapses onto them.
 */
public interface Partition {
  NeuronRange range();

  /**
   * Lets partitions that are the whole network pass their spikes to each other without help, if they can. Called once, before the first
   * trial.
   *
   * @param all the partitions, this one among them, in ascending order of neuron
   * @return whether each of them now receives all spikes itself
   */
  default boolean connect(List<? extends Partition> all) {
    return all.size() == 1;
  }

  /** Whether connected partitions also draw and deliver the spikes of the feed-forward neurons, and update their traces if they learn. */
  default boolean handlesFeedForward() {
    return false;
  }

  /** Resets the state and prepares a trial. */
  void begin(TrialKind kind, TrialInputs inputs, RangeObserver observer);

  /**
   * Simulates the steps {@code first} to {@code last}, and lists the neurons that fire in {@link #spikes}. In a training trial, the weights
   * are updated before {@code first} if an update is due, and never within these steps.
   *
   * @param connected whether the partition receives all spikes itself, see {@link #connect}. The steps are then all those until the next
   *     update of the weights, and the other partitions are called at the same time; otherwise, they are at most one synaptic delay
   */
  void advance(int first, int last, boolean connected);

  /** May do a part of the next step that needs no spikes, while those of other processes travel. This changes no result. */
  default void computeAhead(int step) {}

  /**
   * Ends a wait for other partitions, in the present or a later call of {@link #advance}, which then fails. The partition cannot be used
   * any more. May be called from any thread.
   */
  default void abort() {}

  /** The neurons that fired in this step; valid for two synaptic delays. Not called if the partitions are connected. */
  SpikeList spikes(int step);

  /**
   * Delivers spikes of {@code step}. Must be called for all of them in ascending order, before a synaptic delay has passed. The list may
   * change after the call.
   */
  void deliver(int step, SpikeList spikes);

  /** Delivers the spikes of the feed-forward neurons, after those of all others. */
  void deliverFeedForward(int step, SpikeList spikes);

  /** Finishes the trial. Must be called after the last step. */
  void end();

  /** Number of spikes of each neuron of the range in the trial. */
  int[] spikeCounts();

  /** What the neurons of the range have learned, found by their index in it. Use it between trials only. */
  LearnedState learned();

  /** Gives back the memory of a device. The partition cannot be used any more. Without this call, the garbage collector does it. */
  default void release() {}
}

package io.entrain.engine.simulation;

/**
 * A network, or a range of its neurons with all their inputs, that is simulated trial by trial and keeps its weights and P between trials.
 * Not thread-safe; an implementation may use several threads internally.
 */
public interface NetworkPart {
  /** What the network has learned. Use it between trials only. */
  LearnedState learned();

  /**
   * Runs one trial from the first step to the last.
   *
   * @param inputs initial potentials, noise, stimulus and targets
   * @return number of spikes of each neuron of the network; 0 for neurons that other processes simulate
   */
  int[] run(TrialKind kind, TrialInputs inputs, TrialObserver observer);
}

package io.entrain.input;

/**
 * Plugin for the firing rates of the feed-forward neurons, which send spikes to the network and receive none. An implementation is a public
 * class with one public constructor, which may take {@link io.entrain.config.ExperimentConfig} and {@link io.entrain.config.PluginConfig},
 * in any order.
 */
public interface FeedForwardRates {
  /**
   * Writes the rate of one feed-forward neuron (from 0) in Hz, one value for each step after stim_off, or for each
   * feedforward_every ({@code TimeConfig.feedForwardRows}). Must be thread-safe.
   */
  void draw(int neuron, double[] rows);

  /** Whether {@link #draw(int, int, double[])} gives other rates for other tasks. If so, those that are not 0 need memory for each task. */
  default boolean differsBetweenTasks() {
    return false;
  }

  /** As {@link #draw(int, double[])}, for one task (from 0). Must be thread-safe. */
  default void draw(int task, int neuron, double[] rows) {
    draw(neuron, rows);
  }
}

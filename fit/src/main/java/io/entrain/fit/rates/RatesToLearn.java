package io.entrain.fit.rates;

import io.entrain.recording.TrialEvents.Event;
import java.util.List;

/** Firing rates that a network shall learn, and what is known of them. */
public interface RatesToLearn {
  /** The same without the tasks in which neurons were stimulated. */
  default RatesToLearn undisturbed() {
    return this;
  }

  int neurons();

  int tasks();

  /** Number of rows of each task. */
  int rows();

  /** Time between two rows, ms. */
  double rowMs();

  /** Rates in Hz, a table for each task, {@code [row * neurons + neuron]}. */
  List<float[]> tablesHz();

  /** The events in the trials, in order of time; empty if none is known. */
  List<Event> events();

  /** Whether the neurons fire differently in different tasks already in the first {@code untilMs} of the trials. */
  boolean differBetweenTasks(double untilMs);

  /**
   * How fast the rates change, ms: the time constant of a response with the same ratio of variance to mean squared slope. A sinusoid has
   * its period divided by 2 pi. Infinite if the rates are constant.
   */
  default double timescaleMs() {
    int neurons = neurons();
    double variance = 0;
    double slope = 0;
    for (float[] table : tablesHz()) {
      for (int neuron = 0; neuron < neurons; neuron++) {
        double mean = 0;
        for (int i = neuron; i < table.length; i += neurons) {
          mean += table[i] / rows();
        }
        for (int i = neuron; i < table.length; i += neurons) {
          variance += (table[i] - mean) * (table[i] - mean);
          double step = i < neurons ? 0 : table[i] - table[i - neurons];
          slope += step * step;
        }
      }
    }
    return slope > 0 ? rowMs() * Math.sqrt(variance / slope) : Double.POSITIVE_INFINITY;
  }
}

package io.entrain.fit.rates;

import io.entrain.fit.data.RateTable;
import io.entrain.recordings.TrialEvents.Event;
import java.util.List;
import java.util.OptionalDouble;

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

  RateTable table();

  /** The events in the trials, in order of time; empty if none is known. */
  List<Event> events();

  /** Whether the neurons fire differently in different tasks already in the first {@code untilMs} of the trials. */
  boolean differBetweenTasks(double untilMs);

  /** The width of the inputs that can build the brief peaks of these rates, ms; empty if none are known. */
  default OptionalDouble peakWidthMs() {
    return OptionalDouble.empty();
  }

  /**
   * How fast the rates change, ms: the time constant of a response with the same ratio of variance to mean squared slope. A sinusoid has
   * its period divided by 2 pi. Infinite if the rates are constant.
   */
  default double timescaleMs() {
    RateTable table = table();
    int bins = table.bins();
    double variance = 0;
    double slope = 0;
    for (int condition = 0; condition < table.conditions(); condition++) {
      for (int neuron = 0; neuron < table.neurons(); neuron++) {
        double meanHz = 0;
        for (int bin = 0; bin < bins; bin++) {
          meanHz += table.hz(condition, bin, neuron) / bins;
        }
        for (int bin = 0; bin < bins; bin++) {
          float rateHz = table.hz(condition, bin, neuron);
          variance += (rateHz - meanHz) * (rateHz - meanHz);
          double stepHz = bin == 0 ? 0 : rateHz - table.hz(condition, bin - 1, neuron);
          slope += stepHz * stepHz;
        }
      }
    }
    return slope > 0 ? rowMs() * Math.sqrt(variance / slope) : Double.POSITIVE_INFINITY;
  }
}

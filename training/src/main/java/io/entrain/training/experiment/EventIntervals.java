package io.entrain.training.experiment;

import io.entrain.config.ExperimentConfig;
import io.entrain.input.EventPulses;

/**
 * How the events of a network with pulses divide the rows of its targets, and how far training moves them. Interval 0 ends with the first
 * event, and interval {@code e + 1} begins with the event {@code e}. An interval can be empty.
 */
public final class EventIntervals {
  /** Training tries a wait of this number of synaptic time constants even after a short interval, so that the network learns to rest. */
  private static final double MIN_WAIT = 4;

  private final EventPulses pulses;
  private final int rows;
  private final double rowMs;
  private final double tauMs;
  /** The first row of each interval, and last the number of rows, {@code [task][interval]}. */
  private final int[][] firstRows;

  public EventIntervals(Experiment network) {
    ExperimentConfig config = network.config();
    pulses = EventPulses.of(config);
    rows = config.time().targetRows();
    rowMs = config.time().learnEveryMs();
    tauMs = network.model().constants().synapses().tauPlasMs()[0];
    firstRows = new int[network.undisturbed().tasks().size()][pulses.events() + 2];
    for (int task = 0; task < firstRows.length; task++) {
      for (int event = 0; event < pulses.events(); event++) {
        firstRows[task][event + 1] = Math.clamp((long) (pulses.timeMs(event, task) / rowMs), firstRows[task][event], rows);
      }
      firstRows[task][pulses.events() + 1] = rows;
    }
  }

  public EventPulses pulses() {
    return pulses;
  }

  public int count() {
    return pulses.events() + 1;
  }

  public int first(int task, int interval) {
    return firstRows[task][interval];
  }

  /** The row after the last one. */
  public int end(int task, int interval) {
    return firstRows[task][interval + 1];
  }

  /** The time constant of the synapses, in rows. */
  public double rowsPerTau() {
    return tauMs / rowMs;
  }

  /** How much earlier than usual training lets an event follow the one before it at most, in rows. */
  public double maxEarlier(int event) {
    return Math.floor(pulses.jitter() * shortest(event, event));
  }

  /** How much later it does so at most. Half of what follows the event stays within the trial. */
  public double maxLater(int event) {
    double wanted = Math.max(pulses.jitter() * shortest(event, event), MIN_WAIT * rowsPerTau());
    return pulses.jitter() == 0 || shortest(event, event) == 0 ? 0 : Math.floor(Math.min(wanted, shortest(event + 1, count() - 1) / 2.0));
  }

  /** The least number of rows that these intervals have together in any task. */
  private int shortest(int firstInterval, int lastInterval) {
    int shortest = rows;
    for (int task = 0; task < firstRows.length; task++) {
      shortest = Math.min(shortest, end(task, lastInterval) - first(task, firstInterval));
    }
    return shortest;
  }
}

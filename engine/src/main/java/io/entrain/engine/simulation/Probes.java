package io.entrain.engine.simulation;

import io.entrain.config.RollingWindow;
import java.util.List;

/**
 * What is kept of a trial besides the spikes of the network. Averages are those of the correlated current over the {@link RollingWindow} of
 * each row of the targets. Those of all neurons are far larger than the spikes, so they are reduced where the trial is simulated. The
 * arrays are not copied.
 *
 * @param inputSpikes whether the spikes of the feed-forward neurons are kept
 * @param summed whether the averages of all neurons are added to the {@link ConditionSums}
 * @param averaged the neurons whose averages are kept
 * @param periods the rows of the targets in each period in which the averages of all neurons are correlated with them
 */
public record Probes(boolean inputSpikes, boolean summed, int[] averaged, int[][] periods, Sampling sampling) {
  /** Only the spikes of the network. */
  public static final Probes SPIKES = new Probes(false, false, new int[0], new int[0][], Sampling.NONE);

  /** What can be sampled. */
  public enum Quantity {
    POTENTIAL, TOTAL_CURRENT, PLASTIC_CURRENT
  }

  /**
   * Samples of some neurons at equal intervals. A sample is taken at the end of a step, before the neurons that fire are reset.
   *
   * @param firstStep the step of the first sample, from 1
   * @param interval the number of steps from one sample to the next
   * @param times the number of samples of each neuron and quantity
   */
  public record Sampling(List<Quantity> quantities, int[] neurons, int firstStep, int interval, int times) {
    public static final Sampling NONE = new Sampling(List.of(), new int[0], 1, 1, 0);

    public boolean samples(int step) {
      return step >= firstStep && (step - firstStep) % interval == 0 && (step - firstStep) / interval < times;
    }

    /** The step of a sample, which is counted from 0. */
    public int step(int time) {
      return firstStep + time * interval;
    }
  }

  public Probes withInputSpikes() {
    return new Probes(true, summed, averaged, periods, sampling);
  }

  public Probes withSums() {
    return new Probes(inputSpikes, true, averaged, periods, sampling);
  }

  public Probes withAverages(int[] neurons) {
    return new Probes(inputSpikes, summed, neurons, periods, sampling);
  }

  public Probes withCorrelations(int[][] rowsOfPeriods) {
    return new Probes(inputSpikes, summed, averaged, rowsOfPeriods, sampling);
  }

  public Probes with(Sampling samples) {
    return new Probes(inputSpikes, summed, averaged, periods, samples);
  }

  /** Whether the current has to be averaged. */
  public boolean needsAverages() {
    return summed || averaged.length > 0 || periods.length > 0;
  }
}

package io.entrain.gpu.batch;

import io.entrain.engine.simulation.ProbedTrial;
import io.entrain.engine.simulation.Probes;
import java.util.List;

/** The arrays that each trial has on a device, in the order of the structure {@code TrialArrays}, which describes them. */
enum TrialArray {
  SPIKES, INITIAL_POTENTIALS, EXTERNAL, CONSTANT_FACTORS, FLUCTUATING_FACTORS, SUSPENDED, CURRENT_SUMS, AVERAGES, KEPT_AVERAGES,
  CORRELATIONS, SAMPLES;

  static final List<TrialArray> ALL = List.of(values());

  /** The arrays that the host reads. */
  static final List<TrialArray> RESULTS = List.of(KEPT_AVERAGES, CORRELATIONS, SAMPLES);

  /** The numbers that {@code Neuron::transfer} writes. */
  private static final int STATE_NUMBERS = 7;

  /**
   * The size of this array.
   *
   * @param factors the number of factors of the trial currents in all groups
   * @param sums see {@link StepSchedule#sums}
   */
  long bytes(TrialLayout layout, ProbedTrial trial, long factors, long sums) {
    Probes probes = trial.probes();
    Probes.Sampling sampling = probes.sampling();
    long realBytes = layout.precision().bytes();
    long rowBytes = (long) layout.neurons() * Double.BYTES;
    long rows = layout.time().targetRows();
    int fluctuationRows = layout.fluctuationRows(trial.definition().trialCurrents());
    return switch (this) {
      case SPIKES -> (long) layout.time().steps() * layout.words() * Long.BYTES;
      case INITIAL_POTENTIALS -> layout.neurons() * realBytes;
      case EXTERNAL -> layout.neurons() * realBytes * Math.max(1, fluctuationRows);
      case CONSTANT_FACTORS -> factors * Double.BYTES;
      case FLUCTUATING_FACTORS -> factors * fluctuationRows * Float.BYTES;
      case SUSPENDED -> STATE_NUMBERS * rowBytes;
      case CURRENT_SUMS -> probes.needsAverages() ? sums * rowBytes : 0;
      case AVERAGES -> probes.needsAverages() ? rows * rowBytes : 0;
      case KEPT_AVERAGES -> rows * probes.averaged().length * Float.BYTES;
      case CORRELATIONS -> probes.periods().length * rowBytes;
      case SAMPLES -> realBytes * sampling.quantities().size() * sampling.times() * sampling.neurons().length;
    };
  }
}

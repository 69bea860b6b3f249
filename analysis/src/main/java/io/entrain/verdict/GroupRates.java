package io.entrain.verdict;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.WindowRates;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The mean rate of a group of neurons in a period of some trials. All conditions count equally, as they do in the effects of a network.
 *
 * @param trialsHz for each condition, the rate in each of its trials
 */
record GroupRates(List<double[]> trialsHz) {
  /** With fewer degrees of freedom, the trials give no standard error that is worth the name. */
  private static final int MIN_DEGREES = 3;

  /** This fraction of a group must have been observed in each condition. */
  private static final double MIN_OBSERVED = 0.8;

  /** The rates of all neurons in a period, for each of some tasks. */
  static List<WindowRates> ofNeurons(SpikeTrains trials, int[] tasks, double fromMs, double toMs) {
    return Arrays.stream(tasks).mapToObj(task -> new WindowRates(trials.ofTask(task), fromMs, toMs)).toList();
  }

  /** The rates of a group in the trials of some tasks; empty if they are too few, or if too few of the neurons were observed in them. */
  static Optional<GroupRates> of(List<WindowRates> rates, int[] neurons) {
    int[] observed = Arrays.stream(neurons).filter(neuron -> rates.stream().noneMatch(each -> Double.isNaN(each.meanHz(neuron)))).toArray();
    return Optional.of(new GroupRates(rates.stream().map(each -> each.ofGroupHz(observed)).toList()))
        .filter(found -> observed.length >= MIN_OBSERVED * neurons.length && found.degrees() >= MIN_DEGREES);
  }

  double meanHz() {
    return Vectors.mean(trialsHz, Vectors::mean);
  }

  private int trials() {
    return trialsHz.stream().mapToInt(trials -> trials.length).sum();
  }

  private int degrees() {
    return trials() - trialsHz.size();
  }

  /** The variance between the trials of a condition. */
  private double variance() {
    double squares = 0;
    for (double[] trials : trialsHz) {
      double meanHz = Vectors.mean(trials);
      for (double rateHz : trials) {
        squares += (rateHz - meanHz) * (rateHz - meanHz);
      }
    }
    return squares / degrees();
  }

  /** Half of the width of the 95 % interval of the mean. Student's quantile is from Abramowitz and Stegun (1964), 26.7.5. */
  double marginHz() {
    double z = Range.STANDARD_ERRORS;
    double degrees = degrees();
    double quantile = z + z * (z * z + 1) / (4 * degrees) + z * ((5 * z * z + 16) * z * z + 3) / (96 * degrees * degrees);
    double inverseTrials = trialsHz.stream().mapToDouble(trials -> 1.0 / trials.length).sum();
    return quantile * Math.sqrt(variance() * inverseTrials) / trialsHz.size();
  }

  /** The 95 % interval of the change from other trials to these. */
  Range changeFrom(GroupRates undisturbed) {
    return Range.around(meanHz() - undisturbed.meanHz(), StrictMath.hypot(marginHz(), undisturbed.marginHz()));
  }

  /**
   * How many trials with a perturbation would determine its effect, in whole tens, if they vary like these undisturbed ones. If these are
   * fewer, it takes as many of them, too. 0 if they do not vary.
   */
  int trialsNeeded() {
    double errorHz = Range.PRECISION * meanHz() / Range.STANDARD_ERRORS;
    double withExactBaseline = variance() / (errorHz * errorHz);
    double needed = withExactBaseline / Math.max(0.5, 1 - withExactBaseline / trials());
    return (int) (10 * Math.ceil(needed / 10));
  }
}

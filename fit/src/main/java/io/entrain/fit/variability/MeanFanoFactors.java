package io.entrain.fit.variability;

import io.entrain.comparison.CountResiduals;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The geometric mean of each neuron's Fano factors in some windows. Pilot runs match it, so that the error of a time course which does not
 * suit a neuron is shared between short and long windows.
 *
 * @param values that of each neuron; NaN or 0 if it is not known
 */
public record MeanFanoFactors(double[] windowsMs, double[] values) {
  private static final double SHORT_WINDOW_MS = 100;

  /** Chooses a short window, that of the factors, and the whole trial. No value is known yet. */
  static MeanFanoFactors unknown(SpikeTrains trials, int neurons) {
    DoubleStream windowsMs =
        DoubleStream.of(CountResiduals.inWholeBins(SHORT_WINDOW_MS, trials), CountResiduals.windowMs(trials), trials.periodMs());
    return new MeanFanoFactors(windowsMs.distinct().toArray(), new double[neurons]);
  }

  /** The values of the neurons of some trials, in these windows. One in which a neuron was never observed is left out. */
  double[] measure(SpikeTrains trials) {
    int[] neurons = IntStream.range(0, trials.neurons()).toArray();
    List<double[]> logs = Parallel.map(windowsMs.length, window -> {
      CountResiduals counts = CountResiduals.of(trials, neurons, trials.periodMs(), windowsMs[window]);
      return Arrays.stream(neurons).mapToDouble(i -> StrictMath.log(counts.variances()[i] / counts.means()[i])).toArray();
    });
    return Arrays.stream(neurons)
        .mapToDouble(i -> logs.stream().mapToDouble(log -> log[i]).filter(Double::isFinite).average().orElse(Double.NaN))
        .map(StrictMath::exp).toArray();
  }
}

package io.entrain.coupling;

import io.entrain.input.RicciardiTransfer;
import io.entrain.linalg.Quantiles;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Converts couplings to weights of plastic synapses: the current that changes the rate of a cell as much as the coupling does. It is the
 * coupling, divided by the slope of the cell's rate against its current at its mean recorded rate.
 */
public final class CouplingWeights {
  /** Half of the range of currents in which the slope is measured, in units of the threshold. */
  private static final double RANGE = 0.05;
  /**
   * Largest standard error of a weight onto a nearly silent neuron, relative to that onto a median one. The fewer spikes a neuron fires,
   * the less its weights are known. In networks of known wiring with recordings of some minutes, the error onto a median neuron was half as
   * large as a weight; so twice this error is as large as a weight, and a weight that is less certain would be noise.
   */
  private static final double LARGEST_ERROR = 2;

  private CouplingWeights() {}

  /**
   * Returns the weights {@code [postsynaptic][presynaptic neuron]}, in units of the threshold times ms.
   *
   * @param transfers rate of each cell of the network against its current
   */
  public static double[][] of(Couplings couplings, RicciardiTransfer[] transfers) {
    double[] slopes = slopes(couplings.ratesHz(), transfers);
    return IntStream.range(0, slopes.length)
        .mapToObj(neuron -> Arrays.stream(couplings.incoming()[neuron]).map(c -> c == 0 ? 0 : c / slopes[neuron]).toArray())
        .toArray(double[][]::new);
  }

  /**
   * Slope of the rate (1/ms) of each cell against its current (in units of the threshold). That of nearly silent cells is limited from
   * below.
   */
  static double[] slopes(double[] ratesHz, RicciardiTransfer[] transfers) {
    double[] slopes = IntStream.range(0, ratesHz.length).mapToDouble(i -> slope(ratesHz[i], transfers[i])).toArray();
    // the standard error of a coupling grows with the root of the rate, and that of a weight is this error divided by the slope
    double[] inverseErrors = IntStream.range(0, ratesHz.length)
        .filter(i -> ratesHz[i] > 0)
        .mapToDouble(i -> slopes[i] / Math.sqrt(ratesHz[i]))
        .toArray();
    double least = Quantiles.of(inverseErrors).median() / LARGEST_ERROR;
    return IntStream.range(0, ratesHz.length)
        .mapToDouble(i -> ratesHz[i] > 0 ? Math.max(slopes[i], least * Math.sqrt(ratesHz[i])) : slopes[i])
        .toArray();
  }

  private static double slope(double rateHz, RicciardiTransfer transfer) {
    double current = transfer.meanInput(rateHz);
    return (transfer.rate(current + RANGE) - transfer.rate(current - RANGE)) / (2 * RANGE) / 1000;
  }
}

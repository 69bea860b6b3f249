package io.entrain.fit.coupling;

import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.input.TransferFunction;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Converts couplings to weights of plastic synapses: the current that changes the rate of a cell as much as the coupling does. It is the
 * coupling, divided by the slope of the cell's rate against its current at its mean recorded rate.
 *
 * <p>Couplings are a linear description, but the slope grows with the rate, by a factor of 50 for a nearly silent cell. Two limits keep the
 * network in the range in which the description holds: one for the fluctuations that couplings cause in each neuron, and one for the gain
 * of loops.
 */
public final class CouplingWeights {
  /** Half of the range of currents in which the slope is measured, in units of the threshold. */
  private static final double RANGE = 0.05;

  /** The slope is measured at this rate for higher ones, Hz. It hardly changes there. */
  private static final double MAX_RATE_HZ = 150;

  /** A cell with a long refractory period cannot fire so fast. Its slope is measured at this current at most. */
  private static final double MAX_CURRENT = 10;

  /**
   * The largest standard deviation of the rate that couplings may cause in a neuron, relative to its mean rate. Larger fluctuations of a
   * linear model are negative rates for much of the time, and they switch a cell on and off.
   */
  private static final double MAX_VARIATION = 1;

  private CouplingWeights() {}

  /**
   * The limits on the loop gain.
   *
   * @param atRecordedRates holds for the slopes that the cells have when they fire together in the recording
   * @param atHighRates holds for their steepest slopes. Above 1, a chance burst in a loop can sustain itself: a runaway
   */
  public record MaxLoopGain(double atRecordedRates, double atHighRates) {}

  /**
   * Returns a weight for each coupling, in units of the threshold times ms.
   *
   * @param transfers rate of each cell of the network against its current
   * @param warnings receives a sentence if loops are weakened
   */
  public static SparseMatrix of(Couplings couplings, TransferFunction[] transfers, MaxLoopGain maxLoopGain, Consumer<String> warnings) {
    int neurons = transfers.length;
    int[][] sources = couplings.incoming().columns();
    double[][] weights = new double[neurons][];
    double[][] gains = new double[neurons][];
    Parallel.forEach(neurons, to -> {
      double rateHz = couplings.ratesHz()[to];
      double variationLimit = Math.min(1, MAX_VARIATION * rateHz / couplings.deviationsHz()[to]);
      double scale = variationLimit / slope(rateHz, transfers[to]);
      weights[to] = Arrays.stream(couplings.incoming().values()[to]).map(coupling -> scale * coupling).toArray();
      double minSlope = maxLoopGain.atRecordedRates / maxLoopGain.atHighRates * slope(MAX_RATE_HZ, transfers[to]);
      // A loop is strongest when its neurons fire together, as in a response or a burst.
      gains[to] = Vectors.of(sources[to].length, i -> {
        double togetherHz = rateHz * couplings.coincidence().get(to, sources[to][i]);
        return weights[to][i] * Math.max(minSlope, slope(togetherHz, transfers[to]));
      });
    });
    LoopGain loops = new LoopGain(sources, gains);
    double estimated = loops.value();
    loops.limitTo(maxLoopGain.atRecordedRates);
    for (int to = 0; to < neurons; to++) {
      for (int i = 0; i < sources[to].length; i++) {
        weights[to][i] *= loops.factors()[to][i];
      }
    }
    if (loops.weakenedNeurons() > 0) {
      warnings.accept(
          String.format(
              Locale.ROOT,
              "the couplings among %d of the %d neurons are weakened from a loop gain of %.2f to %.2f, so that the network is stable; "
                  + "effects of perturbations that these loops amplify will tend to be too small",
              loops.weakenedNeurons(), neurons, estimated, loops.value()));
    }
    return new SparseMatrix(sources, weights);
  }

  /** The slope of the rate (1/ms) of a cell against its current. */
  private static double slope(double rateHz, TransferFunction transfer) {
    double highestHz = Math.min(MAX_RATE_HZ, transfer.rateAboveRest(MAX_CURRENT));
    double current = transfer.meanInput(Math.min(rateHz, highestHz));
    double range = RANGE * transfer.unit();
    return (transfer.rate(current + range) - transfer.rate(current - range)) / (2 * range) / 1000;
  }
}

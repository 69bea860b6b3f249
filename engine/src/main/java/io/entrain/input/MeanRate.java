package io.entrain.input;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.SynapseConfig;
import io.entrain.network.InitialActivity;

/**
 * Lowers target currents so that the neuron would fire, on average over the target, as often as the network does without plastic synapses.
 *
 * <p>The firing rate is a convex function of the current. A target that varies around the mean current of a neuron therefore asks for more
 * spikes than the neuron fires in the initial pass. If all neurons fire more, the inhibition from static synapses grows, plastic synapses
 * have to cancel it, and both grow further from loop to loop.
 */
public final class MeanRate {
  /** The transfer function is tabulated between these currents, in units of the threshold. */
  private static final double LOWEST = -4;

  private static final double HIGHEST = 6;
  private static final int INTERVALS = 10_000;
  private static final double LAST_PLACE = INTERVALS - 1e-9;
  private static final double TOLERANCE = 1e-6;

  private final PopulationConfig population;
  private final SynapseConfig synapses;
  private final InitialActivity activity;
  private final double[] rates = new double[INTERVALS + 1];

  /** The experiment must have static synapses. */
  public MeanRate(ExperimentConfig experiment, InitialActivity activity) {
    population = experiment.population();
    synapses = experiment.dynamics().synapses();
    this.activity = activity;
    LifConfig cell = experiment.dynamics().cell().lif();
    double sigma = RicciardiTransfer.sigmaOfCurrent(activity.currentSpread(), synapses.tauBaleMs());
    RicciardiTransfer transfer = new RicciardiTransfer(sigma, cell.tauMemeMs(), cell.threshe(), cell.vre(), cell.refracMs());
    for (int i = 0; i < rates.length; i++) {
      rates[i] = transfer.rate(LOWEST + i * (HIGHEST - LOWEST) / INTERVALS);
    }
  }

  /** Subtracts the same value from all rows of a target of one neuron. */
  public void balance(int neuron, double[] rows) {
    double external = population.isExcitatory(neuron) ? synapses.externalBale() : synapses.externalBali();
    double wanted = rate(activity.meanCurrent()[neuron] + external);
    double low = LOWEST;
    double high = HIGHEST;
    while (high - low > TOLERANCE) {
      double shift = (low + high) / 2;
      if (sumOfRates(rows, external, shift) > wanted * rows.length) {
        low = shift;
      } else {
        high = shift;
      }
    }
    for (int row = 0; row < rows.length; row++) {
      rows[row] -= low;
    }
  }

  private double sumOfRates(double[] rows, double external, double shift) {
    double sum = 0;
    for (double row : rows) {
      sum += rate(row + external - shift);
    }
    return sum;
  }

  /** The tabulated rate, with linear interpolation. */
  private double rate(double current) {
    double place = (current - LOWEST) * INTERVALS / (HIGHEST - LOWEST);
    if (place < 0 || place > LAST_PLACE) { // this is rare, and much cheaper to test than to clamp
      place = Math.clamp(place, 0, LAST_PLACE);
    }
    int below = (int) place;
    return rates[below] + (place - below) * (rates[below + 1] - rates[below]);
  }
}

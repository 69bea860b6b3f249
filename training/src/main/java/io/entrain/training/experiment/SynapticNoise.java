package io.entrain.training.experiment;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.SynapseConfig;
import io.entrain.input.RicciardiTransfer;
import io.entrain.network.SynapseTable;

/**
 * The noise that static synapses bring to each neuron, if their presynaptic neurons fire independently at given rates. By default,
 * inhibitory neurons receive much more of it than excitatory ones.
 */
final class SynapticNoise {
  private final ExperimentConfig config;

  /** For each neuron, the sum over its synapses of the squared weight times the rate, ms. */
  private final double[] intensity;

  /** For each neuron, the variance of the current from these synapses (Campbell's theorem). */
  private final double[] variance;

  /** {@code spikeCounts}: spikes of each neuron in a trial. */
  SynapticNoise(ExperimentConfig config, SynapseTable synapses, double[] spikeCounts) {
    this.config = config;
    double trialMs = config.time().steps() * config.time().dtMs();
    SynapseConfig currents = config.dynamics().synapses();
    intensity = new double[spikeCounts.length];
    variance = new double[spikeCounts.length];
    for (int source = 0; source < spikeCounts.length; source++) {
      for (int synapse = synapses.begin(source); synapse < synapses.end(source); synapse++) {
        double weight = synapses.weights().get(synapse);
        double added = weight * weight * spikeCounts[source] / trialMs;
        double decayMs = weight > 0 ? currents.tauBaleMs() : currents.tauBaliMs();
        intensity[synapses.partners()[synapse]] += added;
        variance[synapses.partners()[synapse]] += added / (2 * decayMs - config.time().dtMs());
      }
    }
  }

  /** The standard deviation of the current of a neuron. */
  double deviation(int neuron) {
    return Math.sqrt(variance[neuron]);
  }

  /** The decay time of a single current with the same intensity and variance. Both formulas allow for Euler steps. */
  double correlationMs(int neuron) {
    return ((variance[neuron] > 0 ? intensity[neuron] / variance[neuron] : 0) + config.time().dtMs()) / 2;
  }

  /** The rate of a leaky integrate-and-fire neuron with this noise, against its mean input. */
  RicciardiTransfer transfer(int neuron) {
    LifConfig cell = config.dynamics().cell().lif();
    boolean excitatory = config.population().isExcitatory(neuron);
    double tauMs = excitatory ? cell.tauMemeMs() : cell.tauMemiMs();
    double sigma = Math.sqrt(intensity[neuron] / tauMs);
    double raised = RicciardiTransfer.raisedBySynapses(sigma, tauMs, config.dynamics().synapses().tauBaleMs());
    double threshold = excitatory ? cell.threshe() : cell.threshi();
    return new RicciardiTransfer(sigma, tauMs, threshold + raised, cell.vre() + raised, cell.refracMs());
  }
}

package io.entrain.training.experiment;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.LifConfig;
import io.entrain.input.RicciardiTransfer;
import io.entrain.network.SynapseTable;

/**
 * The noise that static synapses bring to each neuron, if their presynaptic neurons fire independently at the rates of the initial pass.
 * By default, inhibitory neurons receive much more of it than excitatory ones.
 */
final class SynapticNoise {
  private final ExperimentConfig config;

  /** For each neuron, the sum over its synapses of the squared weight times the rate, ms. */
  private final double[] intensity;

  /** {@code spikeCounts}: spikes of each neuron in the initial pass. */
  SynapticNoise(ExperimentConfig config, SynapseTable synapses, int[] spikeCounts) {
    this.config = config;
    double trialMs = config.time().steps() * config.time().dtMs();
    intensity = new double[spikeCounts.length];
    for (int source = 0; source < spikeCounts.length; source++) {
      for (int synapse = synapses.begin(source); synapse < synapses.end(source); synapse++) {
        double weight = synapses.weights().get(synapse);
        intensity[synapses.partners()[synapse]] += weight * weight * spikeCounts[source] / trialMs;
      }
    }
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

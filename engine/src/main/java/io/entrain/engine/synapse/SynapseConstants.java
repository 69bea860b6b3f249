package io.entrain.engine.synapse;

/**
 * Constants of the synaptic currents of all neurons of a network, in double precision. Each array has one value per neuron.
 *
 * @param delaySteps synaptic delay, steps, at least 1
 * @param tauBaleMs decay time of the balanced excitatory current, ms
 * @param tauBaliMs decay time of the balanced inhibitory current, ms
 * @param tauPlasMs decay time of the plastic current of a neuron, and of its own spike trace, ms
 * @param externalInput constant external input X_bal
 */
public record SynapseConstants(
    double dtMs, int delaySteps, double tauBaleMs, double tauBaliMs, double[] tauPlasMs, double[] externalInput) {
  public int neurons() {
    return tauPlasMs.length;
  }
}

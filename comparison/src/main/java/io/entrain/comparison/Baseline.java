package io.entrain.comparison;

/** Responses that follow from the recording alone, without a network: what a network is compared with. */
public interface Baseline {
  /** Expected number of spikes in each bin; {@code series}: task * neurons + neuron. */
  double[] expected(int series);
}

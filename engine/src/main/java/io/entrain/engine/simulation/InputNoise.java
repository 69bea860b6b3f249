package io.entrain.engine.simulation;

import io.entrain.config.NoiseModel;

/**
 * The noise that one neuron has in its network.
 *
 * @param model whether the white noise is added to the voltage or to the current
 * @param white its factor of a standard normal number in each step
 * @param synaptic the standard deviation of the current from static synapses
 * @param synapticMs the correlation time of this current
 */
public record InputNoise(NoiseModel model, double white, double synaptic, double synapticMs) {}

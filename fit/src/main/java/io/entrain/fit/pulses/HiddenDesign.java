package io.entrain.fit.pulses;

/**
 * How the targets and the initial weights of a network with hidden neurons are made.
 *
 * @param meanRateHz the mean rate of a hidden neuron
 * @param amplitude the standard deviation of its target, in units of the threshold
 * @param clockFraction the fraction of the variance of its target that tells only the time since the last event
 * @param codeFraction the fraction of the remaining variance that tells only the condition
 * @param noiseWidth the standard deviation of the Gaussian kernel that smooths the noise, in synaptic time constants
 * @param maxFactors the largest number of latent factors of an area
 * @param inhibition the current of the uniform inhibition at the mean rate of the hidden neurons, in units of the threshold
 * @param ridge the ridge penalty on all recurrent weights, as a multiple of the variance that Poisson spikes would give a trace
 */
public record HiddenDesign(
    double meanRateHz, double amplitude, double clockFraction, double codeFraction, double noiseWidth, int maxFactors,
    double inhibition, double ridge) {}

package io.entrain.perturbation;

import java.util.List;

/**
 * The effects of a perturbation in one task.
 *
 * @param perturbation the effect on the other neurons
 * @param sham the same measurement with trials that differ in their noise in place of the perturbation
 * @param controls the effects of random sets of neurons
 * @param halfTimeMs time after the end of the perturbation until half of the effect is gone, ms; infinite: longer than the trial; NaN:
 *     there is nothing to measure
 * @param neurons change of the rate of each neuron of the network, for each bin
 * @param ratesHz rate of each neuron without the perturbation, [bin][neuron]
 */
public record TaskEffects(
    Effect perturbation, Effect sham, List<Effect> controls, double halfTimeMs, List<RateChange> neurons, double[][] ratesHz) {}

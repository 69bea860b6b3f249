package io.entrain.training.metrics;

import io.entrain.engine.simulation.TrialTime;
import io.entrain.network.NeuronRange;
import org.jspecify.annotations.Nullable;

/**
 * Results of one training loop for one part of the network: sums over its neurons, which do not depend on how the network is divided.
 *
 * @param correlations correlations with the targets; null if not measured
 * @param digest contribution to the digest of all plastic weights
 * @param saturated how many numbers of the covariances P exceeded their integer format
 * @param validation results of the trials without learning that followed; null: there were none
 * @param time what the threads of the part did, without the validation
 */
public record PartSummary(
    NeuronRange range,
    long spikes,
    @Nullable CorrelationSum correlations,
    long digest,
    long saturated,
    Validation.@Nullable Sums validation,
    TrialTime time) {}

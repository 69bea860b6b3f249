package io.entrain.config;

/**
 * Recursive least squares: the penalties that set the initial covariance, whether weights are frozen ({@code benchmark}), the current that
 * is correlated with the target, the order of the tasks, the rule by which weights and targets are computed, the spike traces of
 * feed-forward neurons, guided loops, bounds of the weights, whether a noise current counts as an error, and how feed-forward neurons fire.
 */
public record LearningConfig(
    double penlambda,
    double penlamFF,
    double penmu,
    boolean benchmark,
    SynapticCurrent correlatedCurrent,
    TaskOrder taskOrder,
    LearningRule rule,
    FeedForwardTraces feedForwardTraces,
    GuidanceConfig guidance,
    BoundsConfig bounds,
    boolean noiseInError,
    FeedForwardFiring feedForwardFiring) {}

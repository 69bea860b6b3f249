package io.entrain.verdict;

/** The effect of a perturbation on those neurons of a group that one session has contributed to a pooled network. */
public record SessionEffect(String session, EffectVerdict effect) {}

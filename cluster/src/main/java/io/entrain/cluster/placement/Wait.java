package io.entrain.cluster.placement;

/**
 * Why a run is not trained at the moment.
 *
 * @param text message for the user
 * @param ordinary whether other runs only have to proceed; otherwise somebody must act, for example start a node
 */
public record Wait(String text, boolean ordinary) {}

package io.entrain.cluster.placement;

/**
 * A run that wants nodes.
 *
 * @param run id of the run
 * @param nodes fixed number of nodes; 0: at least those into whose memory the network fits, and more if they are free
 */
public record Demand(String run, int nodes, Footprint footprint) {}

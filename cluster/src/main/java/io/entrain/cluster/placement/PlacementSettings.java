package io.entrain.cluster.placement;

import java.time.Duration;

/**
 * When and on how many nodes a run is placed.
 *
 * @param minNodes minimum number of nodes in the cluster that can use the directory of a run; the run may get fewer
 * @param rebalanceAfter time between the arrival or release of a node and the growth of a run, so that nodes that come together cause
 *        only one redistribution
 * @param sharedDirectoryTimeout how long it may take until a node sees a file that another node has written (NFS caches directories). After
 *        that, the node is left out
 * @param slowestFactor a node is left out if loops take so many times longer because of it, as {@link SlowNodes} measures; 0: never
 * @param allNodes whether a training without a fixed size takes all free nodes, and not only those that are estimated to make it faster
 */
public record PlacementSettings(
    int minNodes, Duration rebalanceAfter, Duration sharedDirectoryTimeout, double slowestFactor, boolean allNodes) {}

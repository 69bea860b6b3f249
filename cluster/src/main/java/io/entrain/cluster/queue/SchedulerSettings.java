package io.entrain.cluster.queue;

import io.entrain.cluster.placement.MissingNodes;
import io.entrain.cluster.placement.PlacementSettings;
import io.entrain.cluster.run.RetryPolicy;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Settings of the scheduler.
 *
 * @param root root directory of all runs; all nodes must see it
 * @param queue directory with the index of runs and the operations; all nodes must see it
 * @param retries when to try again after failures
 * @param placement when and on how many nodes a run is placed
 * @param endedRuns number of ended runs that are kept in the index
 * @param notification command for the shell that is run when a run ends or waits; empty: none
 * @param plugins folder with the source files of plugins that may be compiled; empty: none
 * @param missing the nodes that do not answer
 */
public record SchedulerSettings(
    Path root,
    Path queue,
    String node,
    RetryPolicy retries,
    PlacementSettings placement,
    int endedRuns,
    String notification,
    Optional<Path> plugins,
    MissingNodes missing) {}

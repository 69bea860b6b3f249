package io.entrain.cluster.job;

import io.entrain.cluster.run.Job;
import io.entrain.job.Share;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * All that the process of a job needs to know. It is the first line of its standard input, so a request never becomes a command line.
 *
 * @param attempt a number that the reports repeat
 * @param run id of the run
 * @param job its files are named by paths of this machine
 * @param nodes the fixed number of nodes of the run; 0: none
 * @param share the networks that this process takes from the one that leads the job; null: this one leads it
 */
record JobOrder(int attempt, String run, Path directory, Job job, int nodes, @Nullable Share share, JobHardware hardware) {}

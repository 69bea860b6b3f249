package io.entrain.cluster.job;

import io.entrain.cluster.run.Job;
import java.nio.file.Path;

/**
 * All that the process of a job needs to know. It is a line of its standard input, so a request never becomes a command line.
 *
 * @param attempt a number that the reports repeat
 * @param run id of the run
 * @param job its files are named by paths of this machine
 * @param nodes the fixed number of nodes of the run; 0: none
 * @param joining whether another process has begun the job, so that this one starts with its tasks
 * @param node name of the node of this process
 */
record JobOrder(int attempt, String run, Path directory, Job job, int nodes, boolean joining, String node, JobHardware hardware) {}

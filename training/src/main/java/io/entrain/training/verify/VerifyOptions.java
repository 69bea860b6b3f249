package io.entrain.training.verify;

import io.entrain.config.Precision;
import io.entrain.engine.simulation.Backend;

/**
 * Options for running a case.
 *
 * @param precision floating-point format of state, weights and P; it also determines the rules of comparison
 * @param shards number of shards into which the network is divided, as among the nodes of a cluster, at least 1
 * @param threads number of threads for each shard, at least 1
 * @param backend hardware that simulates the case
 */
public record VerifyOptions(Precision precision, int shards, int threads, Backend backend) {
  public VerifyOptions {
    if (shards < 1 || threads < 1) {
      throw new IllegalArgumentException("shards = " + shards + ", threads = " + threads + ": must be at least 1");
    }
  }
}

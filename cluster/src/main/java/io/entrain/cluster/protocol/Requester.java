package io.entrain.cluster.protocol;

/**
 * Who sends a request that submits or changes a run.
 *
 * @param name name of the person; empty: the holder of the cluster's token
 * @param ownRunsOnly whether the person may change only the runs that he or she has submitted
 */
public record Requester(String name, boolean ownRunsOnly) {
  /** The holder of the cluster's token, who may change all runs. */
  public static final Requester CLUSTER = new Requester("", false);

  /** Whether a run of this owner may be changed. {@code owner}: empty if the run has none. */
  public boolean mayChange(String owner) {
    return !ownRunsOnly || (!owner.isEmpty() && owner.equals(name));
  }
}

package io.entrain.cluster.control;

/** Status of the node on which the API server runs. Called frequently and from several threads; must not block. */
public interface LocalNodeStatus {
  String node();

  /** Release of Entrain. */
  String version();

  /** Whether the process works; if false, it should be restarted. */
  boolean live();

  /** Whether the node is a member of its cluster and can serve clients. */
  boolean ready();
}

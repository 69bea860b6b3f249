package io.entrain.job;

import io.entrain.training.RemoteTrials;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** What a job can leave to the other nodes of a cluster, besides training. None of this changes its result. */
public interface OtherNodes {
  /** For a job that runs in one process. */
  OtherNodes NONE = new OtherNodes() {};

  /** The shards that simulate the trials of the network in a data directory; null if this process does. */
  default @Nullable RemoteTrials shardsFor(Path directory) {
    return null;
  }

  /** Divides independent networks among the free nodes, and returns the share of this process. The others begin with theirs at once. */
  default Share divide(int networks) {
    return Share.ALL;
  }

  /** Waits until the other nodes have ended their shares. They may have left networks that need several nodes. */
  default void gather() {}
}

package io.entrain.cluster.supervisor;

/** The state of a run cannot be changed because this process has not claimed the run yet. */
public final class UnclaimedRunException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnclaimedRunException(String run) {
    super(
        "run " + run + ": could not be claimed yet, because its directory cannot be used or another process is working on it;"
            + " try again later");
  }
}

package io.entrain.cluster.job;

/**
 * Decides which steps of a job are divided among nodes. A process on another node takes some seconds to start, to read the network and to
 * compile its code, and the last task that it takes can then make a short step longer. Thread-safe.
 */
final class DivisionRule {
  /** A step that takes this process so long is divided. */
  private static final double LONG_STEP_SECONDS = 5;

  /** So are shorter ones when all steps so far have taken this time, because more of them usually follow. */
  private static final double LONG_JOB_SECONDS = 20;

  /** When other processes have been started, only steps below this time are not divided. */
  private static final double SHORT_STEP_SECONDS = 0.3;

  private final int nodes;
  private final int threads;
  private double totalSeconds;
  private boolean started;

  /** {@code nodes}: the number that the user has asked for; 0: none. {@code threads}: those of this process. */
  DivisionRule(int nodes, int threads) {
    this.nodes = nodes;
    this.threads = threads;
  }

  /** Whether the next step is divided. {@code oneThreadSeconds}: an estimate of its time on one thread. */
  synchronized boolean divides(double oneThreadSeconds) {
    if (nodes > 0) {
      return nodes > 1;
    }
    double seconds = oneThreadSeconds / threads;
    totalSeconds += seconds;
    started |= seconds >= LONG_STEP_SECONDS || totalSeconds >= LONG_JOB_SECONDS;
    return started && seconds >= SHORT_STEP_SECONDS;
  }
}

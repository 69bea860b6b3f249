package io.entrain.engine.simulation;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how many partitions a thread simulates: one, or two while the machine is busy. If another process uses a processor, threads that
 * wait for each other in every round are slower than half as many threads. The choice compares measured speeds, and repeats the comparison
 * less and less often. A comparison costs time, so there is none while all threads run and hardly wait. It never changes a result.
 */
class ThreadChoice {
  private static final Logger LOG = LoggerFactory.getLogger(ThreadChoice.class);

  /** A measurement has at most this number of steps, unless learning needs more: about 10 ms in the default network. */
  private static final int MOST_STEPS = 2000;

  /** How long a measurement should take at most. In a large network, half of the threads must not run for longer than necessary. */
  private static final long NANOS = 50_000_000;

  /** Comparisons are this number of measurements apart after a change, and at most. */
  private static final int PAUSE_AFTER_CHANGE = 5;

  private static final int LONGEST_PAUSE = 256;

  /**
   * During the first measurements, about a dozen loops, the compiler keeps a processor busy now and then. Nothing but a comparison shows
   * that this is over, so half of the threads run only for a short pause at a time.
   */
  private static final int WHILE_COMPILING = 64;

  private static final int PAUSE_WHILE_COMPILING = 2;

  /** If no thread waits for a larger part of the time, half of them cannot be faster. */
  private static final double HARMLESS_WAITING = 0.25;

  /** By how much the other choice must be faster. */
  private static final double MARGIN = 1.1;

  /**
   * Largest ratio of the two measurements of the usual choice in a comparison. Otherwise, it is made again: steps take longer while the
   * network learns, for example.
   */
  private static final double COMPARABLE = 1.4;

  /** So many comparisons decide together if none is comparable alone: the time of a step varies much on a busy machine. */
  private static final int MOST_COMPARISONS = 6;

  /** The other choice is measured between two measurements of the usual one, because the speed also changes for other reasons. */
  private enum Phase {
    USUAL,
    OTHER,
    USUAL_AGAIN
  }

  private final int fewestSteps;
  private int maxSteps = MOST_STEPS;
  private int steps;
  private boolean shared;
  private Phase phase = Phase.USUAL;
  private double usual;
  private double other;
  private int pause = 1;
  private int measurements;
  private long allMeasurements;

  /** Comparisons since the last decision, and the sums of their times. */
  private int comparisons;

  private double usualSum;
  private double otherSum;

  /**
   * @param learningInterval steps between two updates of the weights; measurements have a multiple of this number if possible
   */
  ThreadChoice(int learningInterval) {
    this(learningInterval, 1);
  }

  private ThreadChoice(int learningInterval, int updates) {
    fewestSteps = Math.min(learningInterval, MOST_STEPS) * updates;
    steps = fewestSteps;
  }

  /**
   * A choice for steps with learning. An update that applies the pending ones takes several times as long as others, so measurements are
   * comparable only if each has the same share of these. They have whole periods if a trial has enough updates for a comparison.
   *
   * @param period number of updates that can be pending
   */
  static ThreadChoice forLearning(int learningInterval, int updatesOfTrial, int period) {
    return new ThreadChoice(learningInterval, updatesOfTrial >= Phase.values().length * period ? period : 1);
  }

  /** Keeps measurements so short that two comparisons fit into a trial. One that is longer than a trial would never end. */
  ThreadChoice within(int stepsOfTrial) {
    maxSteps = Math.min(MOST_STEPS, stepsOfTrial / (2 * Phase.values().length));
    return this;
  }

  /** Partitions per thread in the next steps: 1 or 2. */
  int partitionsPerThread() {
    return shared ? 2 : 1;
  }

  /** Number of steps after which the next measurement ends. */
  int steps() {
    return steps;
  }

  /**
   * Takes the time of the last steps, which had the present choice, and chooses for the next ones.
   *
   * @param waiting largest part of the time for which a thread waited for the others
   */
  void measured(int count, long nanos, double waiting) {
    double perStep = (double) nanos / count;
    allMeasurements++;
    steps = fewestSteps * Math.clamp((long) (NANOS / (perStep * fewestSteps)), 1, Math.max(1, maxSteps / fewestSteps));
    switch (phase) {
      case USUAL -> {
        usual = perStep;
        if ((shared || waiting > HARMLESS_WAITING) && ++measurements % pause == 0) {
          shared = !shared;
          phase = Phase.OTHER;
        }
      }
      case OTHER -> {
        other = perStep;
        shared = !shared;
        phase = Phase.USUAL_AGAIN;
      }
      case USUAL_AGAIN -> {
        phase = Phase.USUAL;
        comparisons++;
        usualSum += (usual + perStep) / 2;
        otherSum += other;
        if (Math.max(usual, perStep) <= COMPARABLE * Math.min(usual, perStep)) {
          decide(other, Math.min(usual, perStep));
        } else if (comparisons == MOST_COMPARISONS) {
          decide(otherSum / comparisons, usualSum / comparisons);
        } else {
          measurements = pause - 1;
        }
      }
    }
  }

  /** Chooses by the time of a step with each choice, ns. */
  private void decide(double ofOther, double ofUsual) {
    boolean faster = ofOther * MARGIN < ofUsual;
    if (LOG.isDebugEnabled()) {
      LOG.debug(
          "a step takes {} ns with all threads and {} ns with half of them: {} go on", Math.round(shared ? ofOther : ofUsual),
          Math.round(shared ? ofUsual : ofOther), faster != shared ? "half" : "all");
    }
    shared = faster != shared;
    if (shared && allMeasurements <= WHILE_COMPILING) {
      pause = PAUSE_WHILE_COMPILING;
    } else {
      pause = faster ? PAUSE_AFTER_CHANGE : Math.min(2 * pause, LONGEST_PAUSE);
    }
    measurements = 0;
    comparisons = 0;
    usualSum = 0;
    otherSum = 0;
  }
}

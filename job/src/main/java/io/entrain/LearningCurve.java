package io.entrain;

import io.entrain.training.LoopSummary;
import java.util.List;
import java.util.Locale;

/**
 * What was measured in each training loop.
 *
 * @param loops the loops, ascending
 */
public record LearningCurve(List<Loop> loops) {
  public LearningCurve {
    loops = List.copyOf(loops);
  }

  static LearningCurve of(List<LoopSummary> loops) {
    return new LearningCurve(loops.stream().map(Loop::of).toList());
  }

  /**
   * A training loop: one trial of one task.
   *
   * @param number number of the loop, from 1
   * @param task index of the task, from 0
   * @param correlation mean correlation of the synaptic currents with their targets; NaN if it was not measured
   * @param validatedCorrelation the same in single trials without learning after the loop; NaN if there were none
   * @param digest digest of all plastic weights after the loop; equal digests mean that all weights are the same, bit for bit
   */
  public record Loop(int number, int task, double seconds, double rateHz, double correlation, double validatedCorrelation, long digest) {
    static Loop of(LoopSummary loop) {
      double validated = loop.validation() == null ? Double.NaN : loop.validation().singleTrials().mean();
      return new Loop(loop.loop(), loop.task(), loop.elapsedSeconds(), loop.rateHz(), loop.correlation(), validated, loop.digest());
    }
  }

  /** The correlations of all loops, in order. */
  public double[] correlations() {
    return loops.stream().mapToDouble(Loop::correlation).toArray();
  }

  /** A short description, such as {@code loops 1 to 100, last correlation 0.731}. */
  @Override
  public String toString() {
    return loops.isEmpty()
        ? "no loops"
        : String.format(
            Locale.ROOT, "loops %d to %d, last correlation %.3f", loops.getFirst().number(), loops.getLast().number(),
            loops.getLast().correlation());
  }
}

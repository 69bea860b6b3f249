package io.entrain.training;

import io.entrain.config.TimeConfig;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.metrics.CorrelationSum;
import io.entrain.training.metrics.FiringRate;
import io.entrain.training.metrics.PartSummary;
import io.entrain.training.metrics.Validation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Summary of one training loop.
 *
 * @param loop number of the loop, from 1; continues after a restore
 * @param task index of the task, from 0
 * @param rateHz mean firing rate of all neurons over the whole trial
 * @param correlations for each task, the mean correlation with the targets when it was last measured; includes this loop
 * @param nanNeurons number of neurons without a correlation; -1 if it was not measured
 * @param validation results of the trials without learning that followed the loop; null: there were none
 */
public record LoopSummary(
    int loop,
    int task,
    double elapsedSeconds,
    double rateHz,
    TaskCorrelations correlations,
    int nanNeurons,
    long digest,
    @Nullable Validation validation) {
  /** Value of {@code nanNeurons} for a loop whose correlation was not measured. */
  public static final int NOT_MEASURED = -1;

  /** The summary of a loop that no validation followed. */
  public LoopSummary(
      int loop, int task, double elapsedSeconds, double rateHz, TaskCorrelations correlations, int nanNeurons, long digest) {
    this(loop, task, elapsedSeconds, rateHz, correlations, nanNeurons, digest, null);
  }

  /**
   * Combines the summaries of all shards.
   *
   * @param before correlations of the tasks before this loop
   * @param shards summaries of all shards of the network, in any order
   */
  public static LoopSummary of(
      PlannedLoop planned, double elapsedSeconds, TaskCorrelations before, List<PartSummary> shards, TimeConfig time) {
    int neurons = 0;
    long spikes = 0;
    long digest = 0;
    boolean measured = true;
    CorrelationSum sum = CorrelationSum.NONE;
    List<Validation.Sums> validations = new ArrayList<>();
    for (PartSummary shard : shards) {
      neurons += shard.range().size();
      spikes += shard.spikes();
      digest += shard.digest();
      CorrelationSum part = shard.correlations();
      measured &= part != null;
      if (shard.validation() != null && !planned.check()) {
        validations.add(shard.validation());
      }
      sum = measured && part != null ? sum.plus(part) : CorrelationSum.NONE;
    }
    double rate = FiringRate.hz(spikes, neurons, time.dtMs(), time.steps());
    int nanNeurons = measured ? sum.nanNeurons() : NOT_MEASURED;
    TaskCorrelations after = measured ? before.with(planned.task(), sum.mean()) : before;
    Validation validation = validations.isEmpty() ? null : Validation.of(validations);
    return new LoopSummary(planned.loop(), planned.task(), elapsedSeconds, rate, after, nanNeurons, digest, validation);
  }

  public boolean measured() {
    return nanNeurons >= 0;
  }

  /** Mean correlation with the target over the neurons that have one; NaN if it was not measured or if no neuron has one. */
  public double correlation() {
    return measured() ? correlations.of(task) : Double.NaN;
  }

  /** How good the network is by what was measured in training: the mean over tasks of their last correlations; NaN if not measured. */
  public double score() {
    return measured() ? correlations.mean() : Double.NaN;
  }

  /**
   * How good the network is without learning: the explained variance in validation trials. With {@code trials} = 1 in the run, the
   * correlation takes its place, because one trial does not tell signal from noise. NaN if it was not measured.
   */
  public double validatedScore(int trials) {
    if (validation == null) {
      return Double.NaN;
    }
    return trials == 1 ? validation.singleTrials().mean() : validation.explained().mean();
  }
}

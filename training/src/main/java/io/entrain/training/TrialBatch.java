package io.entrain.training;

import io.entrain.config.ConfigException;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.experiment.SparseRates;
import io.entrain.training.experiment.TaskTables;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Trials without learning, described so that any process can create their inputs.
 *
 * @param stream selects the random numbers, such as {@code test}
 * @param antithetic whether pairs of trials of a task have opposite trial currents
 * @param perturbation a change to some neurons in all trials; null: none
 * @param feedForwardRates those of each task, in place of the experiment's; empty: none are changed
 */
public record TrialBatch(
    String stream, boolean antithetic, List<Trial> trials, @Nullable NeuronPerturbation perturbation, List<SparseRates> feedForwardRates) {
  /** The distance of antithetic pairs among the trials of a task. It leaves the odd trials independent of the even ones. */
  public static final int PAIR_DISTANCE = 2;

  /** The results of all trials are kept in memory. */
  private static final int MAX_TRIALS = 1_000_000;

  /**
   * The number of trials of all tasks together.
   *
   * @throws ConfigException if they are too many
   */
  public static int count(int trials, int tasks) {
    if ((long) trials * tasks > MAX_TRIALS) {
      throw new ConfigException(
          "trials (-n) = %d: must be at most %d for this network, whose trials are all kept in memory"
              .formatted(trials, MAX_TRIALS / tasks));
    }
    return trials * tasks;
  }

  /** A trial with its number in the stream, and its task, both from 0. */
  public record Trial(int number, int task) {}

  /** This number of trials of each task, unperturbed. The tasks take turns. */
  public static TrialBatch of(String stream, boolean antithetic, int trials, int tasks) {
    List<Trial> all = IntStream.range(0, count(trials, tasks)).mapToObj(trial -> new Trial(trial, trial % tasks)).toList();
    return new TrialBatch(stream, antithetic, all, null, List.of());
  }

  /** The inputs of one trial of a test. {@code trial}: its number among those of its task, from 0. */
  public static RandomTrialInputs testInputs(Experiment experiment, int task, int trial) {
    Trial one = new Trial(Math.addExact(Math.multiplyExact(trial, experiment.tasks().size()), task), task);
    return new TrialBatch(TestRunner.STREAM, false, List.of(one), null, List.of()).inputs(experiment, 0);
  }

  /** The trials with these indices. */
  TrialBatch select(int[] indices) {
    return new TrialBatch(stream, antithetic, Arrays.stream(indices).mapToObj(trials::get).toList(), perturbation, feedForwardRates);
  }

  /** The inputs of the trial with this index in the batch. */
  public RandomTrialInputs inputs(Experiment experiment, int index) {
    Trial trial = trials.get(index);
    TaskTables own = experiment.tasks().get(trial.task);
    TaskTables tables = feedForwardRates.isEmpty() ? own : own.with(feedForwardRates.get(trial.task));
    RandomTrialInputs inputs = perturbation == null
        ? new RandomTrialInputs(experiment.config(), experiment.model().constants(), stream, trial.number, tables)
        : new RandomTrialInputs(experiment.config(), experiment.model().constants(), stream, trial.number, tables, perturbation);
    return antithetic ? inputs.antithetic(PAIR_DISTANCE * experiment.tasks().size()) : inputs;
  }
}

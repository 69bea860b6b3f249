package io.entrain.training;

import io.entrain.experiment.Experiment;
import io.entrain.experiment.RandomTrialInputs;
import io.entrain.experiment.TaskTables;
import io.entrain.network.NeuronTable;
import io.entrain.simulation.NeuronPerturbation;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Trials without learning, described so that any process can create their inputs.
 *
 * @param stream selects the random numbers, such as {@code test}
 * @param perturbation a change to some neurons in all trials; null: none
 * @param feedForwardRates those of each task, in place of the experiment's; empty: none are changed
 */
public record TrialBatch(String stream, List<Trial> trials, @Nullable NeuronPerturbation perturbation, List<NeuronTable> feedForwardRates) {
  /** A trial with its number in the stream, and its task, both from 0. */
  public record Trial(int number, int task) {}

  /** This number of trials of each task, unperturbed. The tasks take turns. */
  public static TrialBatch of(String stream, int trials, int tasks) {
    return new TrialBatch(
        stream, IntStream.range(0, Math.multiplyExact(trials, tasks)).mapToObj(trial -> new Trial(trial, trial % tasks)).toList(), null,
        List.of());
  }

  /** The inputs of the trial with this index in the batch. */
  public RandomTrialInputs inputs(Experiment experiment, int index) {
    Trial trial = trials.get(index);
    TaskTables own = experiment.tasks().get(trial.task);
    TaskTables tables = feedForwardRates.isEmpty() ? own : own.with(feedForwardRates.get(trial.task));
    RandomTrialInputs inputs = perturbation == null
        ? new RandomTrialInputs(experiment.config(), experiment.model().constants(), stream, trial.number, tables)
        : new RandomTrialInputs(experiment.config(), experiment.model().constants(), stream, trial.number, tables, perturbation);
    return stream.startsWith(PilotRun.STREAM) ? inputs.antithetic(PilotRun.PAIR_DISTANCE * experiment.tasks().size()) : inputs;
  }
}

package io.entrain.training.experiment;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.DrawnInputs;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.TrialDefinition;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.recordings.Stimulation;
import java.util.BitSet;

/**
 * The inputs of a trial of a task. They depend only on the seed, the kind of trial and its number. Neurons that were stimulated in the
 * trials of the task are held at their targets, or get the current of the stimulation.
 */
public final class RandomTrialInputs extends DrawnInputs {
  /**
   * @param kind kind of trial; selects the random streams
   * @param trial number of the trial within its kind
   */
  public RandomTrialInputs(ExperimentConfig config, NeuronConstants constants, String kind, int trial, TaskTables tables) {
    this(config, constants, definition(config, kind, trial, tables, false), 0);
  }

  /** As above, with a change to some neurons. Feed-forward neurons have the numbers after those of the others. */
  public RandomTrialInputs(
      ExperimentConfig config, NeuronConstants constants, String kind, int trial, TaskTables tables, NeuronPerturbation perturbation) {
    this(config, constants, definition(config, kind, trial, tables, false).with(perturbation), 0);
  }

  /** As above, for a loop of training, in which neurons see a part of their target; see {@link TrialInputs#guidance}. */
  public RandomTrialInputs(
      ExperimentConfig config, NeuronConstants constants, String kind, int trial, TaskTables tables, double guidance) {
    this(config, constants, definition(config, kind, trial, tables, true), guidance);
  }

  private RandomTrialInputs(ExperimentConfig config, NeuronConstants constants, TrialDefinition definition, double guidance) {
    super(
        config.time(), constants, config.dynamics().learning().feedForwardFiring(), config.population().feedForward(), definition,
        guidance);
  }

  /**
   * Defines a trial of a task.
   *
   * @param training whether it is a loop of training. A loop holds stimulated neurons even if they get a current in tests, because their
   *     targets include this current, which their synapses must not learn
   */
  public static TrialDefinition definition(ExperimentConfig config, String kind, int trial, TaskTables task, boolean training) {
    TaskTables own = task.signals().map(trials -> trials.select(task, trial)).orElse(task);
    return new TrialDefinition(
        new TrialDefinition.Streams(config.seed(), kind, config.dynamics().noise().generator()), trial, trial, own.stimulus(),
        own.targets(), own.feedForwardRates(), own.trialCurrents().orElse(null),
        task.stimulation().map(stimulation -> stimulating(config, stimulation, training)).orElse(null));
  }

  private static NeuronPerturbation stimulating(ExperimentConfig config, Stimulation stimulation, boolean training) {
    TimeConfig time = config.time();
    int first = time.stimOffStep() + time.steps(stimulation.fromMs()) + 1;
    int last = time.stimOffStep() + time.steps(stimulation.toMs());
    if (training || stimulation.current().isEmpty()) {
      return NeuronPerturbation.holding(first, last, stimulation.neurons(), config.population().neurons());
    }
    double[] drive =
        Vectors.of(config.population().neurons(), neuron -> stimulation.stimulates(neuron) ? stimulation.current().getAsDouble() : 0);
    return new NeuronPerturbation(first, last, drive, new BitSet());
  }
}

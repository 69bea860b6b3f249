package io.entrain.training;

import io.entrain.config.ConfigException;
import io.entrain.engine.simulation.ConditionSums;
import io.entrain.engine.simulation.DrawnInputs;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.ProbedTrial;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.TrialDefinition;
import io.entrain.input.SparseRates;
import io.entrain.network.NeuronTable;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.experiment.TaskTables;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Trials without learning, described so that any process can create their inputs. Trials refer to their settings by index, so a batch that
 * is sent to another process has each perturbation once.
 *
 * @param stream selects the random numbers, such as {@code test}
 * @param antithetic whether pairs of trials of a task have opposite trial currents
 */
public record TrialBatch(String stream, boolean antithetic, List<Setting> settings, List<Trial> trials) {
  /** The distance of antithetic pairs among the trials of a task. It leaves the odd trials independent of the even ones. */
  public static final int PAIR_DISTANCE = 2;

  /** The results of all trials are kept in memory. */
  private static final int MAX_TRIALS = 1_000_000;

  /**
   * What some trials change, and what is kept of them.
   *
   * @param perturbation a change to some neurons, in place of a stimulation that the task has; null: none
   * @param feedForwardRates those of each task, in place of the experiment's; empty: none are changed
   */
  public record Setting(@Nullable NeuronPerturbation perturbation, List<SparseRates> feedForwardRates, Probes probes) {
    /** The setting of trials in which nothing is changed. */
    public static Setting unchanged(Probes probes) {
      return new Setting(null, List.of(), probes);
    }
  }

  /** A trial with its number in the stream, its task and the index of its setting, all from 0. */
  public record Trial(int number, int task, int setting) {}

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

  /** This number of trials of each task, unperturbed, of which the spikes are kept. The tasks take turns. */
  public static TrialBatch of(String stream, boolean antithetic, int trials, int tasks) {
    return of(stream, antithetic, IntStream.range(0, count(trials, tasks)).mapToObj(trial -> new Trial(trial, trial % tasks, 0)).toList());
  }

  /** Unperturbed trials of which the spikes are kept. All must have the setting 0. */
  public static TrialBatch of(String stream, boolean antithetic, List<Trial> trials) {
    return new TrialBatch(stream, antithetic, List.of(Setting.unchanged(Probes.SPIKES)), trials);
  }

  /** The trials of a batch with a single setting, with another one. */
  public TrialBatch with(Setting setting) {
    return new TrialBatch(stream, antithetic, List.of(setting), trials);
  }

  /** The trials of a batch with a single setting, unperturbed and with these probes. */
  public TrialBatch with(Probes probes) {
    return with(Setting.unchanged(probes));
  }

  /** The trials of a batch in the first tasks. */
  public TrialBatch ofFirstTasks(int tasks) {
    return new TrialBatch(stream, antithetic, settings, trials.stream().filter(trial -> trial.task < tasks).toList());
  }

  /** The inputs of one trial of a test. {@code trial}: its number among those of its task, from 0. */
  public static DrawnInputs testInputs(Experiment experiment, int task, int trial) {
    Trial one = new Trial(Math.addExact(Math.multiplyExact(trial, experiment.tasks().size()), task), task, 0);
    return of(TestRunner.STREAM, false, List.of(one)).inputs(experiment, 0);
  }

  /** The trials with these indices. */
  TrialBatch select(int[] indices) {
    return new TrialBatch(stream, antithetic, settings, Arrays.stream(indices).mapToObj(trials::get).toList());
  }

  /** The inputs of the trial with this index in the batch. */
  public DrawnInputs inputs(Experiment experiment, int index) {
    return new DrawnInputs(experiment.model(), definition(experiment, trials.get(index)));
  }

  private TrialDefinition definition(Experiment experiment, Trial trial) {
    Setting setting = settings.get(trial.setting);
    TaskTables own = experiment.tasks().get(trial.task);
    TaskTables tables = setting.feedForwardRates.isEmpty() ? own : own.with(setting.feedForwardRates.get(trial.task));
    TrialDefinition usual = RandomTrialInputs.definition(experiment.config(), stream, trial.number, tables, false);
    TrialDefinition changed = setting.perturbation == null ? usual : usual.with(setting.perturbation);
    return antithetic ? changed.antithetic(PAIR_DISTANCE * experiment.tasks().size()) : changed;
  }

  /** The twins of each trial: those with its number and task, whose settings share their tables of feed-forward rates. */
  private List<ProbedTrial.Twins> twins() {
    Map<List<SparseRates>, Integer> firstWithRates = new HashMap<>();
    int[] sameRates = IntStream.range(0, settings.size())
        .map(setting -> firstWithRates.computeIfAbsent(settings.get(setting).feedForwardRates, _ -> setting)).toArray();
    Map<Trial, Integer> firstTwins = new HashMap<>();
    int[] first = new int[trials.size()];
    int[] counts = new int[trials.size()];
    for (int index = 0; index < first.length; index++) {
      Trial trial = trials.get(index);
      Integer earlier = firstTwins.putIfAbsent(new Trial(trial.number, trial.task, sameRates[trial.setting]), index);
      first[index] = earlier == null ? index : earlier;
      counts[first[index]]++;
    }
    return Arrays.stream(first).mapToObj(index -> new ProbedTrial.Twins(index, counts[index])).toList();
  }

  /** The sums of a task among those of a run: one, or with antithetic pairs those of its odd and its even trials, which are independent. */
  static List<ConditionSums> sumsOf(Map<Integer, ConditionSums> all, int task, int tasks) {
    return Stream.of(all.get(task), all.get(tasks + task)).filter(Objects::nonNull).toList();
  }

  /** All trials for a simulator. The list computes a trial when it is asked for it, since trials with signals have their own tables. */
  public List<ProbedTrial> probed(Experiment experiment) {
    List<ProbedTrial.Twins> twins = twins();
    return new AbstractList<>() {
      @Override
      public ProbedTrial get(int index) {
        Trial trial = trials.get(index);
        NeuronTable targets = experiment.tasks().get(trial.task).targets();
        int tasks = experiment.tasks().size();
        int sums = antithetic ? trial.number % (PAIR_DISTANCE * tasks) : trial.task;
        return new ProbedTrial(definition(experiment, trial), settings.get(trial.setting).probes, sums, targets, twins.get(index));
      }

      @Override
      public int size() {
        return trials.size();
      }
    };
  }
}

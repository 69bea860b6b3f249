package io.entrain.perturbation;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.TimeConfig;
import io.entrain.config.expression.ValueText;
import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.input.EventPulses;
import io.entrain.input.SparseRates;
import io.entrain.perturbation.GroupEffect.Kind;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.random.DrawSequence;
import io.entrain.random.RandomStream;
import io.entrain.recordings.RecordedTrials;
import io.entrain.training.experiment.ChoosableNeurons;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.HiddenNeurons;
import io.entrain.training.experiment.SynapseCut;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.TestResults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A perturbation of a certain network.
 *
 * @param neurons the neurons that it acts on; empty if it cuts synapses or changes inputs
 * @param cut the synapses that it cuts
 * @param inputs how it changes what the network is told
 * @param first first step with the change, from 1
 * @param last last step with it
 * @param columns the column of each neuron in the pattern of a drive; empty if there is no pattern
 */
record PlannedPerturbation(
    PerturbationChoice choice, BitSet neurons, Optional<SynapseCut> cut, Optional<ChangedInputs> inputs, int first, int last,
    int[] columns) {
  /** The default of {@code stim_off}. */
  private static final double MAX_REST_MS = 1000;

  /** A pulse that all tasks share comes at slightly different times, so the end of a perturbation or of the trial can cut it unequally. */
  private static final double MAX_PULSE_DIFFERENCE = 0.5;

  /**
   * Finds neurons and steps.
   *
   * @param trials the recorded trials that the network has learned; empty if nothing is known of them
   * @param controls whether there shall be control sets
   * @throws ConfigException if there are no such neurons, synapses or steps
   */
  static PlannedPerturbation of(
      PerturbationChoice choice, Experiment experiment, AttributeTable attributes, Optional<RecordedTrials> trials, boolean controls) {
    TimeConfig time = experiment.config().time();
    if (choice.change() instanceof InputChange change) {
      return ofInputs(choice, change, experiment, trials, controls);
    }
    PopulationConfig population = experiment.config().population();
    RecordedUnits units = RecordedUnits.of(experiment.config());
    ChoosableNeurons choosable = new ChoosableNeurons(attributes, population);
    String option = choice.change().option();
    String condition = choice.change().condition();
    if (choice.change() instanceof Change.Cut) {
      if (controls) {
        throw new ConfigException("--controls: these are sets of neurons, and --cut chooses synapses");
      }
      SynapseCut cut = new SynapseCut(condition, choosable);
      return new PlannedPerturbation(choice, new BitSet(), Optional.of(cut), Optional.empty(), 1, time.steps(), new int[0]);
    }
    BitSet neurons = choosable.matching(option, condition);
    if (choice.change() instanceof Change.Drive && neurons.length() > units.allNeurons()) {
      throw new ConfigException(option + " " + condition + ": feed-forward neurons receive no current");
    }
    DrivePattern pattern = pattern(choice);
    int[] columns = new int[0];
    if (pattern != null) {
      columns = pattern.columns(choosable.inOrder(option, condition), units, attributes);
      neurons = pattern.driven(neurons, columns);
    }
    if (controls) {
      ControlSets.requirePossible(neurons, population, neuron -> HiddenNeurons.population(experiment.config(), neuron));
    }
    int first = choice.fromMs() == null ? 1 : stepsUntil(choice.fromMs(), time, 0) + 1;
    int last = choice.toMs() == null ? time.steps() : stepsUntil(choice.toMs(), time, 1);
    if (first == last + 1 && first > 1 && last < time.steps()) {
      throw new ConfigException("%s: is shorter than a time step of %s ms".formatted(choice, ValueText.plain(time.dtMs())));
    }
    if (first < 1 || last > time.steps() || first > last) {
      String window = trials.map(
          known -> "; the recorded trials last from %s to %s ms after %s"
              .formatted(ValueText.plain(known.startMs()), ValueText.plain(known.startMs() + time.trainDurationMs()), known.event()))
          .orElse("");
      throw new ConfigException(
          "%s: must be between %s and %s ms after the end of the stimulus%s"
              .formatted(choice, -time.stimOffMs(), time.trainDurationMs(), window));
    }
    if (trials.isPresent() && last <= time.stimOffStep()) {
      throw new ConfigException(
          "%s: ends before the recorded trials begin, %s ms after %s, so its effect cannot be measured; end it later with --to"
              .formatted(choice, ValueText.plain(trials.get().startMs()), trials.get().event()));
    }
    if (pattern != null) {
      int steps = last - patternBegin(choice, time) + 1;
      pattern.factors().require(pattern.factors().rows() <= steps, "must have at most " + steps + " rows, one for each step of the drive");
    }
    return new PlannedPerturbation(choice, neurons, Optional.empty(), Optional.empty(), first, last, columns);
  }

  /** Refuses a silence that leaves no neuron and no time in which it could have an effect. */
  void requireOthers(ExperimentConfig config) {
    RecordedUnits units = RecordedUnits.of(config);
    if (choice.change() instanceof Change.Silence && neurons.nextClearBit(0) >= units.count() && last == config.time().steps()) {
      throw new ConfigException(
          "%s: holds for all %sneurons, so none is left to show an effect; end it earlier with --to, to see whether they recover"
              .formatted("--" + choice.change().text(), units.hiddenCount() > 0 ? "recorded " : ""));
    }
  }

  private static @Nullable DrivePattern pattern(PerturbationChoice choice) {
    return choice.change() instanceof Change.Drive drive ? drive.pattern() : null;
  }

  /** The step in which the first row of a pattern begins. Rows before a short trial are left out, so that the others keep their times. */
  private static int patternBegin(PerturbationChoice choice, TimeConfig time) {
    return choice.fromMs() == null ? 1 : time.stimOffStep() + time.steps(choice.fromMs()) + 1;
  }

  /**
   * The steps of a trial up to a time. A network that has its inputs from the first step on only rests before its targets, and a fit
   * simulates no more of this than it needs. So earlier times count as the beginning of its trial, where the result is {@code least}.
   */
  private static int stepsUntil(double timeMs, TimeConfig time, int least) {
    int steps = time.stimOffStep() + time.steps(timeMs);
    boolean rests = time.leadInMs() > 0 && time.silentSteps() == 0;
    return rests && timeMs >= -MAX_REST_MS ? Math.max(least, steps) : steps;
  }

  private static PlannedPerturbation ofInputs(
      PerturbationChoice choice, InputChange change, Experiment experiment, Optional<RecordedTrials> trials, boolean controls) {
    TimeConfig time = experiment.config().time();
    if (controls) {
      throw new ConfigException("--controls: these are sets of neurons, and " + change.option() + " changes the inputs of the network");
    }
    if (experiment.config().population().feedForward() == 0) {
      throw new ConfigException(change.option() + ": the network has no feed-forward neurons, which tell it of events and conditions");
    }
    boolean alike = experiment.tasks().stream().map(TaskTables::feedForwardRates).distinct().count() == 1;
    if (change instanceof InputChange.Mix && alike) {
      throw new ConfigException("--mix: the feed-forward neurons of this network fire alike in all conditions");
    }
    if (change instanceof InputChange.Strength(String _, double strength) && EventPulses.areInputsOf(experiment.config())) {
      double max = 1 / (experiment.config().generators().feedForwardRates().number("peak") * time.dtMs());
      if (strength > max) {
        throw new ConfigException(
            "--strength %s: must be at most %s, at which a pulse has a spike in each step"
                .formatted(change.condition(), ValueText.plain(max)));
      }
    }
    ChangedInputs inputs = new ChangedInputs(change, experiment.tasks().size(), time.trainDurationMs(), trials);
    return new PlannedPerturbation(
        choice, new BitSet(), Optional.empty(), Optional.of(inputs), time.stimOffStep() + time.steps(inputs.beginMs()) + 1, time.steps(),
        new int[0]);
  }

  /** As {@link PerturbationResults#fromMs}. */
  double fromMs(TimeConfig time) {
    double beginMs = (first - 1 - time.stimOffStep()) * time.dtMs();
    boolean hasOnset = choice.fromMs() != null && inputs.isEmpty();
    return hasOnset || toMs(time) <= 0 ? beginMs : Math.max(0, beginMs);
  }

  double toMs(TimeConfig time) {
    return (last - time.stimOffStep()) * time.dtMs();
  }

  /** The changed rates of the feed-forward neurons in each task; empty if they are not changed. */
  List<SparseRates> feedForwardRates(Experiment experiment) {
    return inputs.map(changed -> {
      TimeConfig time = experiment.config().time();
      return EventPulses.areInputsOf(experiment.config())
          ? PulseChanges.rates(experiment, changed)
          : changed.of(experiment.tasks().stream().map(TaskTables::feedForwardRates).toList(), time.feedForwardInterval() * time.dtMs());
    }).orElse(List.of());
  }

  /** Sentences that say why a network with pulses is not prepared for these inputs; empty if it is, and for other networks. */
  Optional<String> whyUntrained(Experiment experiment) {
    return choice.change() instanceof InputChange change && EventPulses.areInputsOf(experiment.config())
        ? PulseChanges.whyUntrained(experiment, change, inputs.orElseThrow())
        : Optional.empty();
  }

  /** Whether the network has to keep the time by itself, so that a perturbation can make it jump. */
  static boolean keepsTime(Experiment experiment) {
    return EventPulses.areInputsOf(experiment.config());
  }

  /** Whether its neurons are an arbitrary share of the network, on whose choice a recovery may depend. */
  boolean isShare() {
    boolean alike = Arrays.stream(columns).allMatch(column -> column == 0);
    return alike && !neurons.isEmpty() && ChoosableNeurons.isShare(choice.change().condition());
  }

  /** Whether the stimulus or the feed-forward neurons tell the tasks apart after it has ended. */
  boolean isFollowedByCue(Experiment experiment) {
    TimeConfig time = experiment.config().time();
    if (last < time.stimOffStep() && time.stimulusRows() > 0) {
      return true;
    }
    double tolerance = keepsTime(experiment) ? MAX_PULSE_DIFFERENCE : 0;
    int inputs = experiment.config().population().feedForward();
    List<double[]> sumsOfTasks = new ArrayList<>();
    for (TaskTables task : experiment.tasks()) {
      SparseRates.Row[] rows = task.feedForwardRates().rows();
      double[] sums = new double[inputs];
      for (int row = time.feedForwardRow(last + 1); row < rows.length; row++) {
        rows[row].addTo(sums, 1);
      }
      sumsOfTasks.add(sums);
    }
    for (int input = 0; input < inputs; input++) {
      DoubleSummaryStatistics totals = new DoubleSummaryStatistics();
      for (double[] sums : sumsOfTasks) {
        totals.accept(sums[input]);
      }
      if (totals.getMax() - totals.getMin() > tolerance * totals.getMax()) {
        return true;
      }
    }
    return false;
  }

  /** As many neurons as it has, drawn at random. The number of the draw, from 0, determines which. */
  BitSet randomNeurons(int draw, int networkNeurons, long seed) {
    DrawSequence random = RandomStream.of(seed, "recovery-draws").sequence(draw, 0);
    BitSet drawn = new BitSet();
    int missing = neurons.cardinality();
    for (int neuron = 0; missing > 0; neuron++) {
      if (random.nextIndex(networkNeurons - neuron) < missing) {
        drawn.set(neuron);
        missing--;
      }
    }
    return drawn;
  }

  /** The same change to other neurons, for the engine. {@code originals}: the neuron whose current each gets, if it is not its own. */
  NeuronPerturbation of(BitSet set, Map<Integer, Integer> originals, ExperimentConfig config) {
    double[] drive = new double[RecordedUnits.of(config).allNeurons()];
    if (!(choice.change() instanceof Change.Drive(String _, double current, DrivePattern pattern))) {
      return new NeuronPerturbation(first, last, drive, set);
    }
    set.stream().forEach(neuron -> drive[neuron] = current);
    NeuronPerturbation.Course course = null;
    if (pattern != null) {
      double[][] rows = pattern.factors().values()[0];
      int[] own = IntStream.range(0, drive.length).map(neuron -> columns[originals.getOrDefault(neuron, neuron)]).toArray();
      if (pattern.variesInTime()) {
        course = new NeuronPerturbation.Course(patternBegin(choice, config.time()), own, rows);
      } else {
        set.stream().forEach(neuron -> drive[neuron] *= rows[0][own[neuron]]);
      }
    }
    return new NeuronPerturbation(first, last, drive, new BitSet(), new BitSet(), course);
  }

  /** The neurons on which the effect is measured: those outside of a set, or all if there are no others. None is hidden. */
  static int[] others(BitSet set, RecordedUnits units) {
    int[] others = Arrays.stream(units.neurons()).filter(neuron -> !set.get(neuron)).toArray();
    return others.length == 0 ? units.neurons() : others;
  }

  /** Whether it can change the spikes of a neuron. The synapses are searched when the first neuron is asked for. */
  IntPredicate reached(SynapticPaths paths) {
    Lazy<BitSet> reachable = new Lazy<>(() -> cut.map(paths::reachedBy).orElseGet(() -> paths.reachedFrom(neurons)));
    return neuron -> inputs.isPresent() || reachable.get().get(neuron);
  }

  /**
   * Measures the groups of neurons whose rates are shown: first those on which the effect is measured, then the perturbed ones, then the
   * first ones by area if the network has several, and at last the perturbed hidden neurons.
   */
  List<GroupEffect> groups(
      AttributeTable attributes, RecordedUnits units, List<TrialPairs> tasks, Map<String, int[]> sessions, IntPredicate reached) {
    int[] others = others(neurons, units);
    List<GroupEffect> groups = new ArrayList<>();
    groups.add(GroupEffect.of(others.length == units.count() ? "all" : "others", Kind.OTHERS, others, tasks, sessions, reached));
    int[] own = neurons.stream().filter(neuron -> neuron < units.count()).toArray();
    if (own.length > 0) {
      groups.add(GroupEffect.of("perturbed", Kind.PERTURBED, own, tasks, sessions, reached));
    }
    IntFunction<String> area = neuron -> attributes.textOr(TestResults.AREA, neuron, "unknown");
    if (IntStream.range(0, attributes.rows()).mapToObj(area).distinct().count() > 1) {
      for (String name : Arrays.stream(others).mapToObj(area).distinct().sorted().toList()) {
        int[] members = Arrays.stream(others).filter(neuron -> area.apply(neuron).equals(name)).toArray();
        groups.add(GroupEffect.of(name, Kind.AREA, members, tasks, sessions, reached));
      }
    }
    int[] hidden = neurons.stream().filter(units::isHidden).toArray();
    if (hidden.length > 0) {
      groups.add(GroupEffect.of("perturbed hidden", Kind.HIDDEN, hidden, tasks, sessions, reached));
    }
    return groups;
  }
}

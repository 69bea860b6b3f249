package io.entrain.perturbation;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.Probes;
import io.entrain.files.Directories;
import io.entrain.input.SparseRates;
import io.entrain.perturbation.PerturbationResults.NeuronSet;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.SessionPart;
import io.entrain.training.LocalExperiment;
import io.entrain.training.TestRunner;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.SynapseCut;
import io.entrain.training.metrics.IntracellularRecorder;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.SpikeFile;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.metrics.SpikeLog;
import io.entrain.training.metrics.SpikeTotals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tests perturbations of the network in a data directory. Each trial is simulated twice, with and without the perturbation, and the same
 * noise, stimulus and initial state. The trials without it are those of a test of the network.
 */
public final class PerturbationRunner {
  /** The recovery from a percentage of the neurons is that of this number of random sets, each with a fraction of the trials. */
  private static final int DRAWS = 8;
  private static final double DRAW_TRIAL_FRACTION = 0.2;
  private static final int MAX_CONTROLS = 10_000;

  /** The trials without a perturbation may take this fraction of the heap, unless those of a single period need more. */
  private static final double REFERENCE_HEAP_FRACTION = 0.125;

  private final TestedNetwork intact;
  private final Path directory;

  /** Gets the files of spikes; usually the data directory. */
  private final Path destination;
  /** Without the tasks in which neurons were stimulated. */
  private final Experiment experiment;
  private final Experiment complete;
  private final ExperimentConfig config;
  private final RecordedUnits units;
  private final int neurons;
  private final @Nullable IntracellularRecorder intracellular;
  private final PerturbationOptions options;
  private final ProgressListener progress;
  private final AtomicInteger done = new AtomicInteger();
  private int total;

  public PerturbationRunner(LocalExperiment opened, PerturbationOptions options, ProgressListener progress) {
    opened.directory().loaded().notes().forEach(progress::warn);
    intact = TestedNetwork.open(opened, options.restorePoint(), options.threads(), progress::warn);
    IntracellularRecorder.Choice sampled = options.intracellular();
    directory = opened.directory().path();
    destination = Objects.requireNonNullElse(options.folder(), directory);
    complete = intact.experiment();
    experiment = complete.undisturbed();
    config = experiment.config();
    units = RecordedUnits.of(config);
    neurons = units.allNeurons();
    intracellular = sampled == null ? null : new IntracellularRecorder(config, sampled, options.trials(), experiment.tasks().size());
    this.options = options;
    this.progress = progress;
  }

  /** The network without any perturbation. */
  public TestedNetwork network() {
    return intact;
  }

  /**
   * Trials without a perturbation, [task][trial].
   *
   * @param other the same with other noise
   * @param variable whether the network has trial currents
   */
  private record Reference(boolean variable, TimeBins bins, List<List<TrialResponse>> trials, List<List<TrialResponse>> other) {
    /** Pairs of these trials with others, for each task. */
    List<TrialPairs> pairs(List<List<TrialResponse>> changed) {
      return IntStream.range(0, trials.size()).mapToObj(task -> new TrialPairs(bins, trials.get(task), changed.get(task), variable))
          .toList();
    }

    /** Mean rate of each neuron. */
    double[] ratesHz(int neurons) {
      List<TrialResponse> all = trials.stream().flatMap(Collection::stream).toList();
      double[] rates = new double[neurons];
      for (TrialResponse trial : all) {
        int[] spikes = trial.spikes(0, bins.count());
        IntStream.range(0, neurons).forEach(neuron -> rates[neuron] += spikes[neuron] / bins.seconds(0, bins.count()) / all.size());
      }
      return rates;
    }
  }

  /** The first and the last step of a perturbation, which determine its bins. */
  private record Steps(int first, int last) {
    static Steps of(PlannedPerturbation perturbation) {
      return new Steps(perturbation.first(), perturbation.last());
    }
  }

  /**
   * Tests perturbations one after the other. All are checked before the first trial.
   *
   * @param results receives the results of each perturbation as soon as they are complete, and a step that it may take meanwhile: to
   *     write the spikes and potentials that the options ask for. No file has changed until then
   */
  public void run(List<PerturbationChoice> choices, BiConsumer<PerturbationResults, Runnable> results) {
    AttributeTable attributes = NeuronAttributes.read(directory, neurons);
    Optional<RecordedTrials> recorded = RecordedTrials.in(directory.resolve(ExperimentFiles.RATES));
    List<PlannedPerturbation> planned =
        choices.stream().map(choice -> PlannedPerturbation.of(choice, experiment, attributes, recorded, options.controls() > 0)).toList();
    List<Integer> cutSynapses = planned.stream().map(perturbation -> perturbation.cut().map(this::count).orElse(0)).toList();
    int trials = TrialBatch.count(options.trials(), experiment.tasks().size());
    List<List<PlannedPerturbation>> groups = sharingReferences(planned, trials);
    ConfigException.requireAtMost(MAX_CONTROLS, "--controls", options.controls());
    total = Math.clamp(trials * (2L * groups.size() + planned.size() * (1L + options.controls())), 0, Integer.MAX_VALUE);
    int index = 0;
    for (List<PlannedPerturbation> group : groups) {
      List<Steps> periods = group.stream().map(Steps::of).distinct().toList();
      List<Reference> references = references(periods);
      for (PlannedPerturbation perturbation : group) {
        Reference reference = references.get(periods.indexOf(Steps.of(perturbation)));
        TestedNetwork changed = perturbation.cut().map(intact::without).orElse(intact);
        Path folder = PerturbationResultsFile.folder(destination, perturbation.choice());
        try (Spikes spikes = spikesIn(folder)) {
          results.accept(
              test(perturbation, reference, changed, attributes, cutSynapses.get(index++), spikes),
              () -> writeTrials(folder, changed, spikes));
        }
      }
    }
  }

  private int count(SynapseCut cut) {
    int synapses = intact.count(cut);
    if (synapses == 0) {
      throw new ConfigException("--cut " + cut.text() + ": selects no synapse");
    }
    return synapses;
  }

  /**
   * Divides perturbations, in their order, into groups for which the trials without a perturbation are simulated once. Their spikes are
   * counted in other bins for each period, so a group has as many periods as fit into the memory.
   */
  private List<List<PlannedPerturbation>> sharingReferences(List<PlannedPerturbation> planned, int trials) {
    int bins = TimeBins.of(config.time(), planned.getFirst().first(), planned.getFirst().last()).count();
    double bytesPerPeriod = 2.0 * trials * neurons * (Short.BYTES * bins + Double.BYTES * TimeBins.Period.values().length);
    double maxPeriods = Math.max(1, REFERENCE_HEAP_FRACTION * Runtime.getRuntime().maxMemory() / bytesPerPeriod);
    List<List<PlannedPerturbation>> groups = new ArrayList<>();
    Set<Steps> periods = new HashSet<>();
    for (PlannedPerturbation perturbation : planned) {
      periods.add(Steps.of(perturbation));
      if (groups.isEmpty() || periods.size() > maxPeriods) {
        groups.add(new ArrayList<>());
        periods.retainAll(Set.of(Steps.of(perturbation)));
      }
      groups.getLast().add(perturbation);
    }
    return groups;
  }

  /** Simulates the trials without a perturbation, and returns them in the bins of each period. */
  private List<Reference> references(List<Steps> periods) {
    List<TimeBins> bins = periods.stream().map(period -> TimeBins.of(config.time(), period.first(), period.last())).toList();
    Change alone = new Change(List.of(), null, null);
    List<List<TrialResponse>> trials = simulate(intact, bins, 0, options.trials(), alone, null);
    List<List<TrialResponse>> other = simulate(intact, bins, options.trials(), options.trials(), alone, null);
    boolean variable = experiment.trialCurrents().isPresent();
    return IntStream.range(0, bins.size()).mapToObj(i -> new Reference(variable, bins.get(i), byTask(trials, i), byTask(other, i)))
        .toList();
  }

  private PerturbationResults test(
      PlannedPerturbation perturbation, Reference reference, TestedNetwork network, AttributeTable attributes, int cutSynapses,
      @Nullable Spikes spikes) {
    TimeBins bins = reference.bins();
    double[] ratesHz = reference.ratesHz(neurons);
    Change whole =
        new Change(perturbation.feedForwardRates(experiment), perturbation.of(perturbation.neurons(), Map.of(), config), intracellular);
    List<List<TrialResponse>> changed = respond(network, bins, whole, spikes);
    List<TrialPairs> pairs = reference.pairs(changed);
    List<NeuronSet> controls = new ArrayList<>();
    List<List<Effect>> controlEffects = new ArrayList<>();
    ControlSets sets = new ControlSets(perturbation.neurons(), ratesHz, config.population(), config.seed());
    for (int control = 0; control < options.controls(); control++) {
      BitSet set = sets.draw(control);
      controls.add(NeuronSet.of(set, ratesHz, units));
      List<TrialPairs> responses =
          reference.pairs(respond(network, bins, new Change(List.of(), perturbation.of(set, sets.originals(control), config), null), null));
      controlEffects.add(Effect.ofTasks(responses, PlannedPerturbation.others(set, units)));
    }
    int[] others = PlannedPerturbation.others(perturbation.neurons(), units);
    List<Effect> effects = Effect.ofTasks(pairs, others);
    List<Effect> shams = Effect.ofTasks(reference.pairs(reference.other()), others);
    List<TaskEffects> tasks = IntStream.range(0, pairs.size()).mapToObj(task -> {
      TrialPairs ofTask = pairs.get(task);
      return new TaskEffects(
          effects.get(task), shams.get(task), controlEffects.stream().map(control -> control.get(task)).toList(),
          effects.get(task).halfTimeMs(bins),
          ofTask.changes(), ofTask.ratesHz());
    }).toList();
    RecoveryMeter meter =
        new RecoveryMeter(bins, reference.other(), reference.trials(), units.count(), perturbation.isFollowedByCue(experiment));
    Recovery recovery = meter.isDefined() && perturbation.isShare() ? meter.ofDraws(draws(perturbation, bins)) : meter.of(changed);
    Map<String, int[]> sessions = units.select(attributes).groups(SessionPart.COLUMN);
    Optional<TimeJump> jump = PlannedPerturbation.keepsTime(experiment)
        ? TimeJump.of(bins, reference.other(), reference.trials(), changed)
        : Optional.empty();
    return new PerturbationResults(
        perturbation.choice(), NeuronSet.of(perturbation.neurons(), ratesHz, units), perturbation.cut(), cutSynapses, controls,
        options.trials(), network.weightsId(), config.digest(), bins, perturbation.fromMs(config.time()), perturbation.toMs(config.time()),
        tasks, perturbation.groups(attributes, units, pairs, sessions, new SynapticPaths(intact)),
        sessions, recovery, jump, perturbation.whyUntrained(experiment), units.count());
  }

  /** The draws take turns with the trials, so that the spread between them includes the noise. */
  private List<RecoveryMeter.Draw> draws(PlannedPerturbation perturbation, TimeBins bins) {
    int trials = (int) Math.ceil(DRAW_TRIAL_FRACTION * options.trials());
    total += DRAWS * trials * experiment.tasks().size();
    List<RecoveryMeter.Draw> draws = new ArrayList<>();
    for (int draw = 0; draw < DRAWS; draw++) {
      Change change =
          new Change(List.of(), perturbation.of(perturbation.randomNeurons(draw, neurons, config.seed()), Map.of(), config), null);
      int first = draw % (options.trials() / trials) * trials;
      draws.add(new RecoveryMeter.Draw(first, byTask(simulate(intact, List.of(bins), first, trials, change, null), 0)));
    }
    return draws;
  }

  /**
   * What differs from a test of the network.
   *
   * @param feedForwardRates those of each task; empty: they are unchanged
   * @param neurons the change to some neurons; null: none
   * @param intracellular records these trials; null: nothing does
   */
  private record Change(
      List<SparseRates> feedForwardRates, @Nullable NeuronPerturbation neurons, @Nullable IntracellularRecorder intracellular) {}

  /** Begins to collect the spikes for a file in this folder; null if the options do not ask for them. */
  private @Nullable Spikes spikesIn(Path folder) {
    SpikeFormat format = options.spikes();
    if (format == null) {
      return null;
    }
    Directories.create(folder);
    boolean[] all = new boolean[neurons];
    Arrays.fill(all, true);
    TimeConfig time = config.time();
    List<SpikeTotals> totals = experiment.tasks().stream().map(_ -> new SpikeTotals(experiment.model())).toList();
    return new Spikes(
        format, new SpikeLog(folder.resolve(format.fileName()), options.trials() * totals.size(), all, time.steps(), time.dtMs()), totals);
  }

  private void writeTrials(Path folder, TestedNetwork network, @Nullable Spikes spikes) {
    if (spikes != null) {
      SpikeFile.Origin origin = new SpikeFile.Origin(
          config.digest(), network.weightsId(), options.trials(), config.time().stimOffMs(), network.balances(spikes.totals), units, false);
      SpikeFile.write(
          folder.resolve(spikes.format.fileName()), spikes.format, spikes.log, origin, () -> NeuronAttributes.labels(directory, neurons));
    }
    if (intracellular != null) {
      intracellular.write(folder, network.weightsId());
    }
  }

  /** Where the spikes of trials go. */
  private record Spikes(SpikeFormat format, SpikeLog log, List<SpikeTotals> totals) implements AutoCloseable {
    @Override
    public void close() {
      log.close();
    }
  }

  /** Simulates the trials of the pairs. Returns the responses, [task][trial]. */
  private List<List<TrialResponse>> respond(TestedNetwork network, TimeBins bins, Change change, @Nullable Spikes spikes) {
    return byTask(simulate(network, List.of(bins), 0, options.trials(), change, spikes), 0);
  }

  /** The responses in one set of bins, [task][trial], from the result of {@link #simulate}. */
  private List<List<TrialResponse>> byTask(List<List<TrialResponse>> trials, int binning) {
    int tasks = experiment.tasks().size();
    return IntStream.range(0, tasks)
        .mapToObj(task -> IntStream.range(0, trials.size() / tasks).mapToObj(i -> trials.get(i * tasks + task).get(binning)).toList())
        .toList();
  }

  /** Simulates trials, in which the tasks take turns. Returns the response of each trial in each set of bins. */
  private List<List<TrialResponse>> simulate(
      TestedNetwork network, List<TimeBins> bins, int firstTrial, int count, Change change, @Nullable Spikes spikes) {
    int tasks = experiment.tasks().size();
    List<TrialBatch.Trial> trials = IntStream.range(0, count * tasks) // numbered as in a test without perturbation
        .mapToObj(index -> new TrialBatch.Trial((firstTrial + index / tasks) * complete.tasks().size() + index % tasks, index % tasks, 0))
        .toList();
    // The standard errors of effects need independent trials.
    IntracellularRecorder sampler = change.intracellular();
    Probes probes = ResponseRecorder.probes(config.time(), bins).with(sampler == null ? Probes.Sampling.NONE : sampler.sampling());
    TrialBatch batch = TrialBatch.of(TestRunner.stream(options.seed()), false, trials)
        .with(new TrialBatch.Setting(change.neurons(), change.feedForwardRates(), spikes == null ? probes : probes.withInputSpikes()));
    return network.results(batch, (index, trial) -> {
      int task = index % tasks;
      if (spikes != null) {
        spikes.log().add(task * options.trials() + index / tasks, trial.spikes());
        spikes.totals().get(task).add(trial);
      }
      if (sampler != null) {
        sampler.add(task, index / tasks, trial);
      }
      progress.advanced("trials", done.incrementAndGet(), total);
      return new ResponseRecorder(config.time(), neurons, bins).responses(trial);
    });
  }
}

package io.entrain.fit.calibration;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.SpikeTrains;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.TargetPlan;
import io.entrain.experiment.TaskTables;
import io.entrain.fit.FitDesign;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.TrialBudget;
import io.entrain.fit.calibration.CouplingFallback.Removal;
import io.entrain.fit.pulses.PulseStart;
import io.entrain.fit.variability.RecordedVariability;
import io.entrain.fit.variability.VariabilityErrors;
import io.entrain.fit.variability.VariabilityFit;
import io.entrain.input.RicciardiTransfer;
import io.entrain.linalg.RealArray;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.parallel.Lazy;
import io.entrain.parallel.Parallel;
import io.entrain.recording.Stimulation;
import io.entrain.training.PilotRun;
import io.entrain.training.TrialBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Corrects targets for what a network makes of them. A network misses the recorded rates in a systematic way: penalties blunt sharp
 * responses, and fluctuating currents make neurons fire more than Ricciardi's formula says. So the network is tried in a pilot run, and
 * each target moves by half of the difference between the current that the recorded rate needs and the one that the network's own rate
 * needs; the error of its mean rate is removed in full. This is repeated while the error is large and falls. Networks with static synapses
 * keep their targets, unless a recording is embedded in them; then there are two rounds.
 *
 * <p>After a regression, a short run removes most of the error, and a full one checks this correction. With couplings, training then
 * changes so little that these runs simulate the initial weights.
 *
 * <p>The pilot runs also validate the couplings, with the trials that are learned: see {@link CouplingFallback}. This class decides which
 * networks are tried; its caller simulates them.
 */
public final class Calibration {
  /** So many trials measure the variance that a trial current causes to about 10 %. */
  private static final int MIN_VARIABILITY_TRIALS = 400;

  /** There are so many that the noise of the measured mean rates is this fraction of the variance of the responses. */
  private static final double MEAN_RATE_NOISE = 0.003;

  /** One more correction leaves little of a loss in the score up to this one, so no further pilot run follows. */
  private static final double SMALL_LOSS = 0.08;

  /** Nor does one follow if the last correction has left more than this fraction of the loss: the rest is noise, or cannot be learned. */
  private static final double STALLED = 0.6;

  /** If corrections have enlarged a large loss by this factor, they are taken back. */
  private static final double DIVERGED = 1.5;

  /** The fraction of the trials in the first run after a regression. */
  private static final double SHORT_RUN = 0.25;

  private static final int MAX_CORRECTIONS = 4;

  private static final int MIN_TRIALS_PER_TASK = 20;
  private static final double STEP_SIZE = 0.5;

  /** Largest change of a target, in units of the threshold. */
  private static final double MAX_CHANGE = 0.25;

  /** Differences between lower rates do not count, Hz. */
  private static final double MIN_RATE_HZ = 0.5;

  private final Experiment draft;
  private final FitDesign design;
  private final double afterMs;
  private final RicciardiTransfer[] transfers;
  /** The input of each neuron for the lowest rate that counts. */
  private final double[] lowest;
  private final List<float[]> targetHz;
  private final Optional<RecordedVariability> variability;
  private final Lazy<RegressionStart> regression;
  private final Lazy<PulseStart> pulseStart;
  private final Lazy<StimulationWeights> stimulationWeights;
  /** The changes of the targets that each pilot run has led to, which all later runs need again. */
  private final IdentityHashMap<PilotErrors, List<float[]>> changes = new IdentityHashMap<>();

  /**
   * One pilot run.
   *
   * @param number from 1. The first one has the couplings and the targets of the draft
   * @param removed which couplings its network lacks: {@code none}, {@code among} or {@code onto} some neurons, or {@code all}
   * @param corrections how often its targets have been corrected for the errors of the runs before
   */
  public record Round(int number, String removed, int corrections, Supplier<Experiment> network) {
    /** What was tried, and the fraction of the variance of the responses that it has missed. */
    public Map<String, Object> describe(PilotErrors errors) {
      String missed = String.format(Locale.ROOT, "%.1f %%", 100 * errors.scoreLoss());
      return Map.of("pilot_run", number, "removed_couplings", removed, "corrected_targets", corrections > 0, "missed", missed);
    }

    /** The random stream of its trials. Those for which the targets were corrected would hide the noise of this correction. */
    public String stream() {
      return PilotRun.STREAM + (corrections == 0 ? "" : "-" + corrections);
    }
  }

  /**
   * The calibrated network.
   *
   * @param rounds the number of pilot runs
   */
  public record Result(Experiment network, int rounds) {}

  /**
   * @param draft the network with the targets that Ricciardi's formula gives
   * @param afterMs time of the rates to be learned after the centres of their rows
   * @param sigmas those with which the formula has given the targets
   * @param variability what trial currents are to reproduce
   * @param neurons what is known of them, such as their areas
   */
  public Calibration(
      Experiment draft, FitDesign design, double afterMs, double[] sigmas, Optional<RecordedVariability> variability,
      AttributeTable neurons, List<LearnedStimulation> stimulations) {
    this.variability = variability;
    this.draft = draft;
    this.design = design;
    this.afterMs = afterMs;
    transfers = TargetPlan.transfers(draft.config(), sigmas);
    lowest = Arrays.stream(transfers).mapToDouble(transfer -> transfer.meanInput(MIN_RATE_HZ)).toArray();
    double[] external = draft.model().constants().synapses().externalInput();
    targetHz = Parallel.map(draft.tasks(), task -> ratesHz(task.targets(), transfers, external));
    regression = new Lazy<>(() -> new RegressionStart(draft, targetHz, afterMs));
    pulseStart = new Lazy<>(() -> new PulseStart(draft, targetHz, neurons, transfers));
    stimulationWeights = new Lazy<>(() -> new StimulationWeights(draft, targetHz, afterMs, transfers, stimulations));
  }

  /** The last loop of a pilot run; 0 if it is not trained. */
  public int lastLoop() {
    return design.lastPilotLoop(draft.trainedTasks().size());
  }

  private boolean isFrozen() {
    return lastLoop() == 0;
  }

  private boolean hasPulses() {
    return design.inputs() == RecordedNetwork.Inputs.PULSES;
  }

  private boolean beginsWithRegression() {
    return design.start().regression() || hasPulses();
  }

  private boolean isBalanced() {
    return design.pilot().correction() == FitDesign.Correction.TWO_ROUNDS;
  }

  /** The number of trials of each task that follow a pilot run, for a recording of this number of sessions. */
  public int trials(Round round, int sessions) {
    TimeConfig time = draft.config().time();
    List<float[]> responsesHz = targetHz.subList(0, draft.undisturbed().tasks().size());
    BinnedTargets targets = new BinnedTargets(responsesHz, transfers.length, time.learnEveryMs(), afterMs);
    double wanted = targets.totalHz() / (MEAN_RATE_NOISE * targets.varianceOverTime()) / (time.trainDurationMs() / 1000);
    if (variability.isPresent()) {
      wanted = Math.max(wanted, MIN_VARIABILITY_TRIALS);
    }
    TrialBudget budget = design.pilot().trials();
    int total = budget.trials(wanted, budget.neuronSecondsFor(sessions) / transfers.length / (time.trainTimeMs() / 1000));
    if (beginsWithRegression() && round.corrections == 0) {
      total = (int) (SHORT_RUN * total);
    }
    int block = variability.isPresent() ? 2 * TrialBatch.PAIR_DISTANCE : 1;
    return block * Math.ceilDiv(Math.max(MIN_TRIALS_PER_TASK, total / targetHz.size()), block);
  }

  /** The pilot run with which every calibration begins. */
  public Round firstRound() {
    return new Round(1, "none", 0, () -> network(Removal.NONE, List.of()));
  }

  /** Compares these trials with the rates to be learned. */
  public PilotErrors errors(List<PilotRun.Spikes> simulated) {
    ExperimentConfig config = draft.config();
    int[] trained = IntStream.range(0, transfers.length).map(neuron -> draft.isTrained(neuron) ? neuron : -1).toArray();
    SpikeTrains spikes = SpikeTrains.of(simulated, config).ofNeurons(trained);
    int undisturbed = draft.undisturbed().tasks().size();
    PilotErrors errors = PilotErrors.of(spikes, targetHz, draft.stimulations(), config.time().learnEveryMs(), afterMs);
    return variability.map(recorded -> errors.with(VariabilityErrors.of(spikes.select(trial -> trial.task() < undisturbed), recorded)))
        .orElse(errors);
  }

  /**
   * Calibrates the draft. The same errors always lead to the same rounds, so those of an interrupted calibration can be stored.
   *
   * @param pilot returns the errors of a pilot run
   * @param fallback null if the couplings must stay as they are
   */
  public Result run(Function<Round, PilotErrors> pilot, @Nullable CouplingFallback fallback) {
    if (design.pilot().correction() == FitDesign.Correction.SKIPPED) {
      return new Result(network(Removal.NONE, List.of()), 0);
    }
    AtomicInteger rounds = new AtomicInteger();
    BiFunction<Removal, List<PilotErrors>, PilotErrors> counted = (removal, corrections) -> pilot.apply(
        new Round(
            rounds.incrementAndGet(), removal.extent().name().toLowerCase(Locale.ROOT), corrections.size(),
            () -> network(removal, corrections)));
    if (isBalanced()) {
      Experiment once = network(Removal.NONE, List.of(counted.apply(Removal.NONE, List.of())));
      // Only the mean rates are corrected again: the errors in single rows that are left cannot be learned, and would raise the rates.
      double[] biases = pilot.apply(new Round(2, "none", 1, () -> once)).biases();
      List<float[]> ofMeans =
          Parallel.map(
              targetHz.size(),
              task -> changes(task, withWholeBias(new float[targetHz.get(task).length], targetHz.get(task), biases, _ -> 0)));
      return new Result(corrected(once, ofMeans), 2);
    }
    int minRuns = beginsWithRegression() ? 2 : 1;
    CouplingFallback.Pilot calibrate = removal -> corrections(minRuns, earlier -> counted.apply(removal, earlier));
    CouplingFallback.Choice choice = fallback == null || !design.start().couplings()
        ? CouplingFallback.Choice.of(Removal.NONE, calibrate)
        : fallback.choose(calibrate);
    // A recording with stimulations may have no other responses. Its loss is then noise, and must not take back their corrections.
    boolean keepsAll = draft.hasStimulations() && choice.unexplained() <= SMALL_LOSS;
    return new Result(network(choice.removal(), keepsAll ? choice.corrections() : applied(choice.corrections())), rounds.get());
  }

  /** Repeats the pilot run of a network, which is given the errors so far, as long as this is worthwhile. Returns all errors. */
  static List<PilotErrors> corrections(int minRuns, Function<List<PilotErrors>, PilotErrors> pilot) {
    List<PilotErrors> errors = new ArrayList<>();
    double before;
    double loss = Double.POSITIVE_INFINITY;
    do {
      before = loss;
      errors.add(pilot.apply(List.copyOf(errors)));
      loss = errors.getLast().scoreLoss();
    } while (errors.size() < minRuns || (loss > SMALL_LOSS && loss < STALLED * before && errors.size() < MAX_CORRECTIONS));
    return errors;
  }

  /** The errors for which the result is corrected. If the last run was clearly worse, the result is the network of the run before it. */
  static List<PilotErrors> applied(List<PilotErrors> errors) {
    int before = Math.max(0, errors.size() - 2);
    boolean diverged = errors.getLast().scoreLoss() > DIVERGED * Math.max(SMALL_LOSS, errors.get(before).scoreLoss());
    return diverged ? errors.subList(0, before) : errors;
  }

  private SynapseTable plastic(Removal removal, List<PilotErrors> corrections) {
    SynapseTable couplings = removal.applyTo(draft.model().plasticSynapses());
    return design.start().stimulations() ? stimulationWeights.get().addTo(couplings, isFrozen() ? corrections : List.of()) : couplings;
  }

  private Experiment network(Removal removal, List<PilotErrors> corrections) {
    SynapseTable plastic = plastic(removal, corrections);
    Experiment network = draft.withPlasticSynapses(plastic);
    if (!isBalanced() && !hasPulses() && variability.isEmpty()) {
      network = TonicWeights.addTo(network, targetHz);
    }
    for (PilotErrors errors : corrections) {
      List<PilotErrors> earlier = corrections.subList(0, corrections.indexOf(errors));
      network = corrected(network, changes.computeIfAbsent(errors, _ -> changes(errors, plastic(removal, earlier))));
    }
    if (variability.isPresent()) {
      VariabilityFit fit = new VariabilityFit(variability.get(), transfers, plastic, design.retainedFraction());
      corrections.forEach(errors -> errors.variability().ifPresent(fit::correct));
      network = TonicWeights.addTo(fit.addTo(network), targetHz);
    }
    if (hasPulses()) {
      return pulseStart.get().addTo(network);
    }
    return design.start().regression() ? regression.get().addTo(network, design.penalties().input()) : network;
  }

  private Experiment corrected(Experiment network, List<float[]> ofTasks) {
    return new Experiment(draft.config(), network.model(), Parallel.map(ofTasks.size(), task -> {
      TaskTables tables = network.tasks().get(task);
      return tables.withTargets(changed(tables.targets(), ofTasks.get(task)));
    }));
  }

  /** The changes of the targets of each task, {@code [row * neurons + neuron]}. */
  private List<float[]> changes(PilotErrors errors, SynapseTable plastic) {
    double[] biases = errors.biases();
    List<float[]> excessHz =
        Parallel.map(targetHz.size(), task -> withWholeBias(errors.excessHz().get(task), targetHz.get(task), biases, errors::measuredBias));
    draft.stimulations().forEach(each -> enlargeErrorOfEffect(each, excessHz, errors));
    List<float[]> all = IntStream.range(0, excessHz.size()).mapToObj(task -> changes(task, excessHz.get(task))).toList();
    if (isFrozen()) {
      // A part of each error has come through frozen couplings, and will vanish when its sources are corrected (Newton's method).
      // In tasks with a stimulation, only the targets of the stimulated neurons are used, and these receive no synaptic current.
      RecurrentCurrents passedOn = new RecurrentCurrents(draft.model(), excessHz.subList(0, draft.undisturbed().tasks().size()), afterMs);
      int rows = draft.config().time().targetRows();
      Parallel.forEach(transfers.length, neuron -> {
        double[] currents = passedOn.onto(neuron, plastic);
        for (int i = 0; i < currents.length; i++) {
          all.get(i / rows)[i % rows * transfers.length + neuron] +=
              (float) Math.clamp(STEP_SIZE * currents[i], -MAX_CHANGE / 2, MAX_CHANGE / 2);
        }
      });
    }
    return all;
  }

  /** Training shrinks the effect of a stimulation, and with it each correction, so its error is corrected in full. */
  private void enlargeErrorOfEffect(Stimulation stimulation, List<float[]> excessHz, PilotErrors errors) {
    TimeConfig time = draft.config().time();
    int end = transfers.length * stimulation.endRow(time.learnEveryMs(), time.targetRows());
    for (int i = transfers.length * stimulation.firstRow(time.learnEveryMs(), time.targetRows()); i < end; i++) {
      if (!stimulation.stimulates(i % transfers.length)) {
        excessHz.get(stimulation.task())[i] = (float) (errors.excessHz().get(stimulation.task())[i] / STEP_SIZE);
      }
    }
  }

  private float[] changes(int task, float[] excessHz) {
    int neurons = transfers.length;
    double[] external = draft.model().constants().synapses().externalInput();
    NeuronTable targets = draft.tasks().get(task).targets();
    float[] wantedHz = targetHz.get(task);
    float[] result = new float[wantedHz.length];
    Parallel.forEach(targets.rows().length, row -> {
      for (int neuron = 0; neuron < neurons; neuron++) {
        int i = row * neurons + neuron;
        double needed = wantedHz[i] > MIN_RATE_HZ ? targets.get(row, neuron) + external[neuron] : lowest[neuron];
        result[i] = (float) change(transfers[neuron], needed, lowest[neuron], wantedHz[i] + excessHz[i]);
      }
    });
    return result;
  }

  /**
   * Enlarges an excess, so that one step removes all of the bias of each neuron. The step is small because the excess in a single row is
   * noisy, but the bias is known from all rows.
   *
   * @param included the bias of each neuron that the excess contains already
   */
  static float[] withWholeBias(float[] excessHz, float[] targetHz, double[] biases, IntToDoubleFunction included) {
    float[] enlarged = excessHz.clone();
    for (int i = 0; i < enlarged.length; i++) {
      int neuron = i % biases.length;
      enlarged[i] += (float) ((biases[neuron] / STEP_SIZE - included.applyAsDouble(neuron)) * targetHz[i]);
    }
    return enlarged;
  }

  private static float[] ratesHz(NeuronTable targets, RicciardiTransfer[] transfers, double[] external) {
    int neurons = transfers.length;
    float[] rates = new float[targets.rows().length * neurons];
    for (int i = 0; i < rates.length; i++) {
      double target = targets.get(i / neurons, i % neurons);
      rates[i] = Double.isNaN(target) ? 0 : (float) transfers[i % neurons].rate(target + external[i % neurons]);
    }
    return rates;
  }

  private static NeuronTable changed(NeuronTable targets, float[] changes) {
    int neurons = targets.neurons().size();
    RealArray[] rows = IntStream.range(0, targets.rows().length).mapToObj(row -> {
      double[] values = new double[neurons];
      Arrays.setAll(values, neuron -> targets.get(row, neuron) + changes[row * neurons + neuron]);
      return RealArray.copyOf(targets.rows()[row].precision(), values, neurons);
    }).toArray(RealArray[]::new);
    return new NeuronTable(targets.neurons(), rows);
  }

  /** {@code needed}, {@code lowest}: the inputs for the rate to be learned, and for the lowest rate that counts. */
  private static double change(RicciardiTransfer transfer, double needed, double lowest, double modelHz) {
    // An enlarged excess can exceed the highest rate that a neuron can have.
    double reached =
        modelHz <= MIN_RATE_HZ ? lowest : transfer.meanInputNear(Math.min(modelHz, transfer.rate(needed + MAX_CHANGE / STEP_SIZE)), needed);
    return Math.clamp(STEP_SIZE * (needed - reached), -MAX_CHANGE, MAX_CHANGE);
  }
}

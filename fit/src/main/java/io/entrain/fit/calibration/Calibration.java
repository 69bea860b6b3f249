package io.entrain.fit.calibration;

import io.entrain.comparison.SpikeTrains;
import io.entrain.config.TimeConfig;
import io.entrain.fit.calibration.CouplingFallback.Removal;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.TrialBudget;
import io.entrain.fit.variability.RecordedVariability;
import io.entrain.fit.variability.VariabilityErrors;
import io.entrain.training.PilotRun;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.Experiment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Corrects targets for what a network makes of them. A network misses the recorded rates in a systematic way: penalties blunt sharp
 * responses, and fluctuating currents make neurons fire more than their transfer function says. So the network is tried in a pilot run, and
 * gets a {@link TargetCorrection}. This is repeated while the error is large and falls. Networks with static synapses keep their targets.
 *
 * <p>After a regression, a short run removes most of the error, and a full one checks this correction. With couplings, training then
 * changes so little that these runs simulate the initial weights.
 *
 * <p>The pilot runs also validate the couplings, with the trials that are learned: see {@link CouplingFallback}. This class decides which
 * networks are tried; its caller simulates them.
 *
 * <p>If the last run is clearly worse than the one before it, the network of that earlier run is taken. Pooled sessions without
 * stimulations are calibrated separately if the runs simulate the initial weights.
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

  /** The fraction of the budget of trials if the input weights begin with a regression, and no stimulation has to be corrected. */
  private static final double BUDGET_AFTER_REGRESSION = 0.5;

  /** If stimulations are trained, the first runs correct their effects, and the others what that has done to the control conditions. */
  private static final int MIN_RUNS_WITH_STIMULATIONS = 3;
  private static final int MAX_CORRECTIONS = 4;

  private static final int MIN_TRIALS_PER_TASK = 20;

  private final Draft draft;
  private final FitDesign design;
  private final Optional<RecordedVariability> variability;
  private final List<Step> steps;
  private final boolean beginsWithRegression;
  private final int runsWithStimulations;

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

  /** {@code steps}: what turns the draft into each network that is tried, in order. */
  public Calibration(SharedSteps shared, List<Step> steps, boolean beginsWithRegression) {
    this(shared, steps, beginsWithRegression, MIN_RUNS_WITH_STIMULATIONS);
  }

  /** {@code runsWithStimulations}: the least number of pilot runs if stimulations are trained. */
  public Calibration(SharedSteps shared, List<Step> steps, boolean beginsWithRegression, int runsWithStimulations) {
    draft = shared.draft();
    design = shared.design();
    variability = shared.variability();
    this.steps = steps;
    this.beginsWithRegression = beginsWithRegression;
    this.runsWithStimulations = runsWithStimulations;
  }

  /** The last loop of a pilot run; 0 if it is not trained. */
  public int lastLoop() {
    return design.lastPilotLoop(draft.network().trainedTasks().size());
  }

  /** The number of trials of each task that follow a pilot run, for a recording of this number of sessions. */
  public int trials(Round round, int sessions) {
    TimeConfig time = draft.network().config().time();
    BinnedTargets targets = new BinnedTargets(draft.controlRates(), draft.binMs(), draft.afterMs());
    double wanted = targets.totalHz() / (MEAN_RATE_NOISE * targets.varianceOverTime()) / (time.trainDurationMs() / 1000);
    if (variability.isPresent()) {
      wanted = Math.max(wanted, MIN_VARIABILITY_TRIALS);
    }
    TrialBudget budget = design.pilot().trials();
    int total = budget.trials(wanted, affordableSeconds(budget.neuronSecondsFor(sessions)) / (time.trainTimeMs() / 1000));
    if (beginsWithRegression && round.corrections == 0) {
      total = (int) (SHORT_RUN * total);
    }
    int block = variability.isPresent() ? 2 * TrialBatch.PAIR_DISTANCE : 1;
    return block * Math.ceilDiv(Math.max(MIN_TRIALS_PER_TASK, total / draft.rates().conditions()), block);
  }

  /** The duration of all trials that a budget allows. Tiled inputs can outnumber the other neurons, and take as much time. */
  private double affordableSeconds(double neuronSeconds) {
    int neurons = draft.rates().neurons();
    return design.start().regression() && !draft.network().hasStimulations()
        ? BUDGET_AFTER_REGRESSION * neuronSeconds / (neurons + draft.network().model().feedForward())
        : neuronSeconds / neurons;
  }

  /** Compares these trials with the rates to be learned. */
  public PilotErrors errors(List<PilotRun.Spikes> simulated) {
    Experiment network = draft.network();
    int[] trained = new int[network.model().neurons()];
    Arrays.setAll(trained, neuron -> network.isTrained(neuron) ? neuron : -1);
    SpikeTrains spikes = SpikeTrains.of(simulated, network.config()).ofNeurons(trained);
    int undisturbed = draft.controlRates().conditions();
    PilotErrors errors = PilotErrors.of(spikes, draft.rates(), network.stimulations(), draft.binMs(), draft.afterMs());
    return variability.map(recorded -> errors.with(VariabilityErrors.of(spikes.firstTasks(undisturbed), recorded)))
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
    int minRuns = draft.trainsStimulations() ? runsWithStimulations : beginsWithRegression ? 2 : 1;
    CouplingFallback.Pilot calibrate = removal -> corrections(minRuns, earlier -> counted.apply(removal, earlier));
    CouplingFallback.Choice choice = fallback == null || !design.start().couplings()
        ? CouplingFallback.Choice.of(Removal.NONE, calibrate)
        : fallback.choose(calibrate);
    // A recording with stimulations may have no other responses. Its loss is then noise, and must not take back their corrections.
    boolean keepsAll = draft.network().hasStimulations() && choice.unexplained() <= SMALL_LOSS;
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

  private Experiment network(Removal removal, List<PilotErrors> corrections) {
    Experiment network = draft.network();
    for (Step step : steps) {
      network = step.apply(network, new Step.Feedback(removal, corrections));
    }
    return network;
  }
}

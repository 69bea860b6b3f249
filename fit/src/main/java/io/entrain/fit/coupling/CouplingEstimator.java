package io.entrain.fit.coupling;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.VarianceShare.Share;
import io.entrain.engine.linalg.BitSets;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.coupling.CouplingEstimate.Determined;
import io.entrain.fit.coupling.CouplingEstimate.NotDetermined;
import io.entrain.fit.coupling.Regression.Population;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.TrialSplit;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Estimates couplings from the fluctuations of single trials. The spikes of each neuron, less those that are expected, are regressed on the
 * earlier spike traces of all others, or in large recordings on those that {@link Screening} selects. The result is the same for any
 * number of threads.
 */
public final class CouplingEstimator {
  /** Up to this number of neurons, each is regressed on all others. */
  public static final int MAX_UNSCREENED = 256;
  /** From this number on, each is regressed on its candidates only. In between, the left-out trials decide. */
  private static final int MIN_ALWAYS_SCREENED = 1000;

  private static final double[] TIME_CONSTANTS_MS = {20, 40, 80, 160};
  /** Every fifth trial of a task is left out to choose the time constant and the signs. */
  private static final int FOLDS = 5;
  /** With more neurons, the choice is made with the couplings onto so many of them. */
  private static final int MOST_TARGETS = 256;
  /** By how many standard errors the couplings must exceed their jitter control, to exist. */
  private static final double CERTAINTY = 3;
  /** By how many they must predict better than nothing, to be of use. Couplings of chance predict worse. */
  private static final double USEFULNESS = 2;

  private final BinnedTrials trials;
  private final Optional<StimulatedSpikes> stimulated;
  private final int[] knownSigns;
  private final double[] timeConstantsMs;
  /** The number of all recorded neurons, of which the trials may have only a sample. */
  private final int recorded;
  private final Population population;

  private CouplingEstimator(
      BinnedTrials trials, int recorded, Optional<StimulatedSpikes> stimulated, int[] knownSigns, double[] timeConstantsMs) {
    this.trials = trials;
    this.recorded = recorded;
    population = new Population(trials, recorded);
    this.stimulated = stimulated;
    this.knownSigns = knownSigns;
    this.timeConstantsMs = timeConstantsMs;
  }

  /**
   * Estimates couplings from trials. The time grows with the number of spikes times the number of neurons. In large recordings,
   * covariances are stored only among the candidates of each neuron.
   *
   * <p>What a stimulation of some neurons changed in the others is an effect of the stimulated neurons; their own spikes are no effect of
   * others in these trials.
   *
   * @param trials the trials to learn from, in the order of the session
   * @param signs known signs of the neurons: 1 excites, -1 inhibits, 0 not known
   * @param stimulations those of the last tasks
   * @param tauMs time constant of the spike traces of a network; empty: the one that predicts single trials best
   */
  public static CouplingEstimate estimate(SpikeTrains trials, int[] signs, List<Stimulation> stimulations, OptionalDouble tauMs) {
    if (signs.length != trials.neurons()) {
      throw new IllegalArgumentException(signs.length + " signs for " + trials.neurons() + " neurons");
    }
    if (trials.neurons() < 2) {
      return new NotDetermined("it has a single neuron");
    }
    Optional<String> coarse = whyTooCoarse(trials);
    if (coarse.isPresent()) {
      return new NotDetermined(coarse.get());
    }
    Set<Integer> tasks = stimulations.stream().map(Stimulation::task).collect(Collectors.toSet());
    BinnedTrials undisturbed = BinnedTrials.of(trials.select(trial -> !tasks.contains(trial.task())));
    Optional<StimulatedSpikes> stimulated =
        tasks.isEmpty() ? Optional.empty() : Optional.of(new StimulatedSpikes(BinnedTrials.of(trials), stimulations));
    double[] timeConstantsMs = tauMs.isPresent() ? new double[] {tauMs.getAsDouble()} : TIME_CONSTANTS_MS;
    return new CouplingEstimator(undisturbed, trials.neurons(), stimulated, signs.clone(), timeConstantsMs).estimate();
  }

  private static String text(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(3)).stripTrailingZeros().toPlainString();
  }

  private CouplingEstimate estimate() {
    TrialSplit.Fold fold = leaveOut();
    ExpectedCounts expected = fitTo(trials, fold);
    HeldOutResiduals leftOut = new HeldOutResiduals(trials, fold, targets(recorded));
    if (!leftOut.suffice() || expected.fluctuatingBins() <= 0) {
      return new NotDetermined("too few trials of a condition were recorded to know how single trials differ from the mean");
    }
    Choice best = recorded < MIN_ALWAYS_SCREENED ? choose(expected, leftOut) : chooseInSample(expected, fold);
    if (best == null) {
      return new NotDetermined(
          "the spikes of the neurons do not predict those of the others in single trials, beyond the mean response and slow changes; "
              + "they may be uncoupled, but weak couplings show only in some hundred trials");
    }
    return new Determined(couplings(best));
  }

  /** A left-out trial needs another one of its task for its residual, so small tasks give pairs. */
  private TrialSplit.Fold leaveOut() {
    int[] tasks = trials.tasks();
    int[] positions = TrialSplit.positionsInTasks(tasks);
    Map<Integer, Long> sizes = Arrays.stream(tasks).boxed().collect(Collectors.groupingBy(task -> task, Collectors.counting()));
    int[] preferred = IntStream.range(0, tasks.length)
        .map(trial -> (positions[trial] / (sizes.getOrDefault(tasks[trial], 0L) < 2 * FOLDS ? 2 : 1) + tasks[trial]) % FOLDS).toArray();
    return TrialSplit.preferring(trials.overlap(), tasks, FOLDS, preferred).fold(0);
  }

  private static ExpectedCounts fitTo(BinnedTrials trials, TrialSplit.Fold fold) {
    return new ExpectedCounts(trials, BitSets.of(Arrays.stream(fold.training()))::get);
  }

  /** The couplings in all trials. Those with stimulations tell nothing of the couplings onto the stimulated neurons. */
  private Couplings couplings(Choice choice) {
    FluctuationCovariance fluctuations = FluctuationCovariance.ofAll(trials);
    Optional<StimulatedRegression> withStimulated = stimulated.map(spikes -> new StimulatedRegression(population, spikes, choice.tauMs));
    int[] all = IntStream.range(0, trials.neurons()).toArray();
    int[][] sources = sources(fluctuations, choice.tauMs, withStimulated);
    Regression undisturbed = Regression.of(population, fluctuations, choice.tauMs, sources);
    Regression weighted = withStimulated.map(each -> each.weighted(sources, knownSigns, choice.screened)).orElse(undisturbed);
    IntFunction<Regression> ofTarget = target -> isStimulated(target) ? undisturbed : weighted;
    SparseMatrix free = Regression.couplings(ofTarget, all, knownSigns, choice.screened);
    int[] signs = signs(free);
    SparseMatrix incoming = choice.oneSign ? Regression.couplings(ofTarget, all, signs, choice.screened) : free;
    SparseMatrix ofTraces = trials.observation().whileObserved(undisturbed.covariance().atAnyTime());
    return new Couplings(
        choice.tauMs, incoming, signs, choice.oneSign, population.ratesHz(), undisturbed.errors().coincidence().select(incoming.columns()),
        Arrays.stream(all).mapToDouble(target -> deviationHz(incoming, target, ofTraces)).toArray(),
        usesShortlists(all.length) ? Optional.empty() : Optional.of(ofTraces), choice.explained().value(),
        choice.explained().error());
  }

  private boolean isStimulated(int neuron) {
    return stimulated.filter(spikes -> spikes.isStimulated(neuron)).isPresent();
  }

  /** Whether so many neurons are regressed on their {@link Shortlists}, and not on all neurons. */
  private boolean usesShortlists(int targets) {
    return recorded >= MIN_ALWAYS_SCREENED && Shortlists.areUseful(trials.neurons(), targets);
  }

  /** The sources of each neuron in all trials. */
  private int[][] sources(FluctuationCovariance undisturbed, double tauMs, Optional<StimulatedRegression> withStimulated) {
    if (!usesShortlists(trials.neurons())) {
      return SparseMatrix.densePattern(trials.neurons());
    }
    int[] targets = IntStream.range(0, trials.neurons()).filter(neuron -> stimulated.isEmpty() || isStimulated(neuron)).toArray();
    int[][] sources = new Shortlists(population, undisturbed, tauMs).of(targets);
    withStimulated.map(StimulatedRegression::shortlists)
        .ifPresent(others -> Arrays.setAll(sources, neuron -> isStimulated(neuron) ? sources[neuron] : others[neuron]));
    return sources;
  }

  /** Known signs; for other neurons, the sign of the sum of their couplings. */
  private int[] signs(SparseMatrix couplings) {
    double[] sums = couplings.columnSums();
    return IntStream.range(0, sums.length).map(i -> knownSigns[i] != 0 ? knownSigns[i] : (int) Math.signum(sums[i])).toArray();
  }

  /** The standard deviation of a rate that couplings predict from the recorded fluctuations. */
  private static double deviationHz(SparseMatrix incoming, int target, SparseMatrix traceCovariance) {
    int[] sources = incoming.columns()[target];
    double[] couplings = incoming.values()[target];
    double variance = 0;
    for (int one = 0; one < sources.length; one++) {
      for (int other = 0; other < sources.length; other++) {
        variance += couplings[one] * traceCovariance.get(sources[one], sources[other]) * couplings[other];
      }
    }
    return 1000 * Math.sqrt(Math.max(0, variance));
  }

  private record Choice(double tauMs, boolean screened, boolean oneSign, Prediction.Timescales prediction) {
    Share explained() {
      return prediction.inBins().explained();
    }

    /** Whether the couplings predict better than nothing, and not only by drift, which the left-out trials share with the others. */
    boolean predicts() {
      return explained().value() > USEFULNESS * explained().error() && isCertain(prediction.inBins().beyondJitter());
    }

    boolean isBetterThan(Choice other) {
      return explained().value() > other.explained().value() || isClear(prediction.inWindows().gainOver(other.prediction.inWindows()));
    }

    boolean isCertainlyBetterThan(Choice other) {
      return isCertain(prediction.inBins().gainOver(other.prediction.inBins()))
          && isCertain(prediction.inWindows().gainOver(other.prediction.inWindows()));
    }
  }

  /**
   * The time constant that predicts the left-out trials best; null if none certainly does. A longer one also wins if it is clearly better
   * in long windows: where fast and slow synapses are mixed, single bins favour a short one, which misses much of the lasting effect of a
   * spike. The search ends at a time constant that is certainly worse in both respects.
   */
  private @Nullable Choice choose(ExpectedCounts expected, HeldOutResiduals leftOut) {
    int[] targets = leftOut.targets();
    FluctuationCovariance covariance = new FluctuationCovariance(expected);
    @Nullable Choice best = null;
    for (double tauMs : timeConstantsMs) {
      int[][] sources = usesShortlists(targets.length)
          ? new Shortlists(population, covariance, tauMs).of(targets)
          : NeuronPairs.rows(targets, trials.neurons());
      Regression regression = Regression.of(population, covariance, tauMs, sources);
      List<Choice> tried = screenings().stream().map(screened -> tryOut(regression, screened, leftOut)).toList();
      if (best != null && tried.stream().allMatch(best::isCertainlyBetterThan)) {
        break;
      }
      for (Choice choice : tried) {
        if (choice.predicts() && (best == null || choice.isBetterThan(best))) {
          best = choice;
        }
      }
    }
    return best;
  }

  /** Each neuron gets one sign, unless couplings of both signs clearly predict better. */
  private Choice tryOut(Regression regression, boolean screened, HeldOutResiduals leftOut) {
    int[] targets = leftOut.targets();
    double tauMs = regression.covariance().trace().tauMs;
    SparseMatrix free = Regression.couplings(_ -> regression, targets, knownSigns, screened);
    SparseMatrix signed = Regression.couplings(_ -> regression, targets, signs(free), screened);
    List<List<SynapticWeights>> both = Stream.of(free, signed).map(each -> List.of(SynapticWeights.of(tauMs, each, targets))).toList();
    List<Prediction.Timescales> predictions = Prediction.ofEach(leftOut, both);
    boolean oneSign = !isClear(predictions.getFirst().inBins().gainOver(predictions.getLast().inBins()));
    return new Choice(tauMs, screened, oneSign, oneSign ? predictions.getLast() : predictions.getFirst());
  }

  /** The same choice with the {@link NeuronSample} only. */
  private @Nullable Choice chooseInSample(ExpectedCounts expected, TrialSplit.Fold fold) {
    int[] targets = targets(recorded);
    int[] sample = NeuronSample.of(trials, expected, targets);
    BinnedTrials ofSample = trials.select(sample);
    int[] signs = Vectors.select(knownSigns, sample);
    int[] positions = Arrays.stream(targets).map(target -> Arrays.binarySearch(sample, target)).toArray();
    return new CouplingEstimator(ofSample, recorded, Optional.empty(), signs, timeConstantsMs)
        .choose(fitTo(ofSample, fold), new HeldOutResiduals(ofSample, fold, positions));
  }

  /** Whether regressions are tried with screening, without it, or both. */
  private List<Boolean> screenings() {
    if (recorded <= MAX_UNSCREENED) {
      return List.of(false);
    }
    return recorded < MIN_ALWAYS_SCREENED ? List.of(true, false) : List.of(true);
  }

  private static boolean isCertain(Share gain) {
    return gain.value() > CERTAINTY * gain.error();
  }

  private static boolean isClear(Share gain) {
    return gain.value() > gain.error();
  }

  /** The neurons that are predicted to judge couplings: all, or some at equal distances if there are many. */
  static int[] targets(int neurons) {
    return Vectors.evenlySpaced(neurons, MOST_TARGETS);
  }

  /** Why the activity does not show when neurons fire: a clause; empty if it does. Parts of spikes were spread over narrower bins. */
  public static Optional<String> whyTooCoarse(SpikeTrains trials) {
    String need = "; couplings need spike times, or spikes that were counted in bins of at most " + text(SpikeCounts.BIN_MS) + " ms";
    if (trials.trials().stream().flatMapToDouble(trial -> Arrays.stream(trial.counts())).anyMatch(n -> Math.abs(n - Math.rint(n)) > 1e-3)) {
      return Optional.of("it consists of rates, or its spikes were counted in wide bins" + need);
    }
    return trials.binMs() > SpikeCounts.BIN_MS
        ? Optional.of("its activity is stored in bins of " + text(trials.binMs()) + " ms (--bin)" + need)
        : Optional.empty();
  }
}

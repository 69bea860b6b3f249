package io.entrain.coupling;

import io.entrain.comparison.SpikeTrains;
import io.entrain.coupling.CouplingEstimate.Determined;
import io.entrain.coupling.CouplingEstimate.NotDetermined;
import io.entrain.coupling.Lasso.Range;
import io.entrain.parallel.Parallel;
import io.entrain.recording.Stimulation;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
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
  /** Fewest trials that must be left out, to know how much the prediction differs from trial to trial. */
  private static final int FEWEST_LEFT_OUT = 4;
  /** Two neurons that were observed together in fewer trials get no coupling. */
  private static final int MIN_JOINT_TRIALS = 10;
  /** With more neurons, the choice is made with the couplings onto so many of them. */
  private static final int MOST_TARGETS = 256;
  /** By how many standard errors the couplings must predict better than nothing. */
  private static final double CERTAINTY = 3;
  /** Neurons whose counts in the same bins correlate more are taken for one neuron that was sorted twice. */
  private static final double SAME_NEURON = 0.5;
  /** Variance of a trace that is a rounding error, 1/ms^2. */
  private static final double NO_VARIANCE = 1e-15;
  /** The fraction by which one spike typically changes the rate of a coupled neuron at first. */
  private static final double TYPICAL_EFFECT = 0.3;
  /** A current changes a low rate in proportion to the rate. Above about this rate, it adds the same number of spikes to any rate, Hz. */
  private static final double LINEAR_RATE_HZ = 25;
  /** The weights of trials with a stimulation that are tried: 1, 4, 16, and so on. */
  private static final double WEIGHT_STEP = 4;
  private static final double MAX_STIMULATION_WEIGHT = 256;

  private final BinnedTrials trials;
  private final Optional<StimulatedSpikes> stimulated;
  private final int[] knownSigns;
  private final double[] timeConstantsMs;
  /** The number of all recorded neurons, of which the trials may have only a sample. */
  private final int recorded;
  private final double[] ratesHz;

  private CouplingEstimator(
      BinnedTrials trials, int recorded, Optional<StimulatedSpikes> stimulated, int[] knownSigns, double[] timeConstantsMs) {
    this.trials = trials;
    this.recorded = recorded;
    ratesHz = trials.ratesHz(IntStream.range(0, trials.trials()).toArray());
    this.stimulated = stimulated;
    this.knownSigns = knownSigns;
    this.timeConstantsMs = timeConstantsMs;
  }

  /** Estimates couplings from trials; none of the signs is known. */
  public static CouplingEstimate estimate(SpikeTrains trials) {
    return estimate(trials, new int[trials.neurons()]);
  }

  /**
   * Estimates couplings from trials. The time grows with the number of spikes times the number of neurons.
   *
   * @param trials the trials to learn from, in the order of the session
   * @param signs known signs of the neurons: 1 excites, -1 inhibits, 0 not known
   */
  public static CouplingEstimate estimate(SpikeTrains trials, int[] signs) {
    return estimate(trials, signs, List.of(), OptionalDouble.empty());
  }

  /**
   * The same with trials in which some neurons were stimulated. What this changed in the others is an effect of the stimulated neurons;
   * their own spikes are no effect of others in these trials.
   *
   * @param stimulations those of the last tasks
   * @param tauMs time constant of the spike traces of a network; empty: the one that predicts single trials best
   */
  public static CouplingEstimate estimate(SpikeTrains trials, int[] signs, List<Stimulation> stimulations, OptionalDouble tauMs) {
    if (signs.length != trials.neurons()) {
      throw new IllegalArgumentException(signs.length + " signs for " + trials.neurons() + " neurons");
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
    boolean[] fitted = new boolean[trials.trials()];
    Arrays.fill(fitted, true);
    for (int task : Arrays.stream(trials.tasks()).distinct().toArray()) {
      int[] ofTask = trials.ofTask(task);
      IntStream.range(0, ofTask.length).filter(i -> (i + task) % FOLDS == 0).forEach(i -> fitted[ofTask[i]] = false);
    }
    ExpectedCounts expected = new ExpectedCounts(trials, fitted);
    int[] leftOut = IntStream.range(0, trials.trials()).filter(trial -> !fitted[trial] && expected.covers(trial)).toArray();
    if (leftOut.length < FEWEST_LEFT_OUT || expected.fluctuatingBins() <= 0) {
      return new NotDetermined("too few trials of a task were recorded to know how single trials differ from the mean");
    }
    Choice best =
        recorded < MIN_ALWAYS_SCREENED ? choose(expected, leftOut, targets(recorded)) : chooseInSample(expected, fitted, leftOut);
    if (best == null) {
      return new NotDetermined(
          "the spikes of the neurons do not predict those of the others in single trials, beyond the mean response; they may be "
              + "uncoupled, but weak couplings show only in some hundred trials");
    }
    Arrays.fill(fitted, true);
    ExpectedCounts ofAll = new ExpectedCounts(trials, fitted);
    Regression regression = new Regression(new FluctuationCovariance(ofAll, trials.bins()), best.tauMs);
    Optional<Regression> withStimulated = stimulated.map(spikes -> weighted(spikes, best));
    double[][] couplings = couplings(regression, withStimulated, knownSigns, best.screened);
    int[] signs = regression.signs(couplings);
    if (best.oneSign) {
      couplings = couplings(regression, withStimulated, signs, best.screened);
    }
    return new Determined(
        new Couplings(
            best.tauMs, couplings, signs, best.oneSign, ratesHz, regression.errors.coincidence(),
            trials.observation().whileObserved(regression.covariance.atAnyTime()), best.explained.value(),
            best.explained.error()));
  }

  /**
   * The regression with the trials in which neurons were stimulated. They are few, but only they tell influence from shared input. So the
   * mean change by each stimulation gets the least weight with which the couplings explain it within its noise (discrepancy principle).
   */
  private Regression weighted(StimulatedSpikes spikes, Choice choice) {
    FluctuationCovariance fluctuations = spikes.covariance();
    FluctuationCovariance.OfTraces plain = fluctuations.ofTraces(choice.tauMs);
    CovarianceErrors errors = fluctuations.errors(plain);
    List<StimulationResponse> responses = StimulationResponse.of(spikes.trials(), spikes.stimulations());
    int[] others = IntStream.range(0, trials.neurons()).filter(neuron -> !spikes.isStimulated(neuron)).toArray();
    int[] all = IntStream.range(0, trials.neurons()).toArray();
    double[] weights = new double[responses.size()];
    Arrays.fill(weights, 1);
    while (true) {
      FluctuationCovariance.OfTraces covariance = plain;
      for (int i = 0; i < weights.length; i++) {
        StimulationResponse response = responses.get(i);
        double share = (weights[i] - 1) * response.samples() / fluctuations.samples();
        covariance = covariance.plus(response.traces(plain.trace()), response.linearisedRates(), share);
      }
      Regression regression = new Regression(fluctuations, covariance, errors);
      double[][] couplings = regression.couplings(all, knownSigns, choice.screened);
      int[] unexplained = IntStream.range(0, weights.length)
          .filter(i -> weights[i] < MAX_STIMULATION_WEIGHT && !responses.get(i).isExplainedBy(couplings, plain.trace(), others)).toArray();
      if (unexplained.length == 0) {
        return regression;
      }
      Arrays.stream(unexplained).forEach(i -> weights[i] *= WEIGHT_STEP);
    }
  }

  /** Couplings onto all neurons. Trials with stimulations tell nothing of those onto the stimulated neurons. */
  private double[][] couplings(Regression undisturbed, Optional<Regression> withStimulated, int[] signs, boolean screened) {
    return Parallel.map(
        trials.neurons(),
        target -> withStimulated.filter(_ -> !stimulated.orElseThrow().isStimulated(target)).orElse(undisturbed)
            .couplings(target, signs, screened))
        .toArray(double[][]::new);
  }

  private record Choice(double tauMs, boolean screened, boolean oneSign, Prediction.Estimate explained, Prediction inWindows) {}

  /**
   * The time constant that predicts the left-out trials best; null if none certainly does. A longer one also wins if it is clearly better
   * in long windows: where fast and slow synapses are mixed, single bins favour a short one, which misses much of the lasting effect of a
   * spike. Each neuron gets one sign, unless couplings of both signs clearly predict better.
   */
  private @Nullable Choice choose(ExpectedCounts expected, int[] leftOut, int[] targets) {
    FluctuationCovariance covariance = new FluctuationCovariance(expected, trials.bins());
    @Nullable Choice best = null;
    for (double tauMs : timeConstantsMs) {
      Regression regression = new Regression(covariance, tauMs);
      for (boolean screened : screenings()) {
        double[][] free = regression.couplings(targets, knownSigns, screened);
        double[][] signed = regression.couplings(targets, regression.signs(free), screened);
        List<List<SynapticWeights>> both = Stream.of(free, signed).map(each -> List.of(new SynapticWeights(tauMs, each))).toList();
        List<Prediction.Timescales> predictions = Prediction.ofEach(expected, leftOut, targets, both);
        Prediction.Timescales ofFree = predictions.getFirst();
        Prediction.Timescales ofSigned = predictions.getLast();
        boolean oneSign = !isClear(ofFree.inBins().gainOver(ofSigned.inBins()));
        Prediction.Timescales chosen = oneSign ? ofSigned : ofFree;
        Prediction.Estimate explained = chosen.inBins().explained();
        if (explained.value() > CERTAINTY * explained.error()) {
          Prediction inWindows = chosen.inWindows();
          if (best == null || explained.value() > best.explained.value() || isClear(inWindows.gainOver(best.inWindows))) {
            best = new Choice(tauMs, screened, oneSign, explained, inWindows);
          }
        }
      }
    }
    return best;
  }

  /** The same choice with the {@link NeuronSample} only. */
  private @Nullable Choice chooseInSample(ExpectedCounts expected, boolean[] fitted, int[] leftOut) {
    int[] targets = targets(recorded);
    int[] sample = NeuronSample.of(trials, expected, targets);
    BinnedTrials ofSample = trials.select(sample);
    int[] signs = Arrays.stream(sample).map(neuron -> knownSigns[neuron]).toArray();
    int[] positions = Arrays.stream(targets).map(target -> Arrays.binarySearch(sample, target)).toArray();
    return new CouplingEstimator(ofSample, recorded, Optional.empty(), signs, timeConstantsMs)
        .choose(new ExpectedCounts(ofSample, fitted), leftOut, positions);
  }

  /** Whether regressions are tried with screening, without it, or both. */
  private List<Boolean> screenings() {
    if (recorded <= MAX_UNSCREENED) {
      return List.of(false);
    }
    return recorded < MIN_ALWAYS_SCREENED ? List.of(true, false) : List.of(true);
  }

  private static boolean isClear(Prediction.Estimate gain) {
    return gain.value() > gain.error();
  }

  /** The neurons that are predicted to judge couplings: all, or some at equal distances if there are many. */
  static int[] targets(int neurons) {
    int count = Math.min(neurons, MOST_TARGETS);
    return IntStream.range(0, count).map(i -> (int) ((long) i * neurons / count)).toArray();
  }

  /** The regression of all neurons on the traces of all others, at a time constant. */
  private final class Regression {
    private final double[][] ofCounts;
    private final FluctuationCovariance.OfTraces covariance;
    /** Standard deviations of the traces, 1/ms; 0: the neuron is silent. */
    private final double[] deviations;
    private final CovarianceErrors errors;
    private final Lasso lasso;

    Regression(FluctuationCovariance fluctuations, double tauMs) {
      this(fluctuations, fluctuations.ofTraces(tauMs));
    }

    Regression(FluctuationCovariance fluctuations, FluctuationCovariance.OfTraces covariance) {
      this(fluctuations, covariance, fluctuations.errors(covariance));
    }

    Regression(FluctuationCovariance fluctuations, FluctuationCovariance.OfTraces covariance, CovarianceErrors errors) {
      ofCounts = fluctuations.ofCounts();
      this.errors = errors;
      this.covariance = covariance;
      int neurons = ofCounts.length;
      double[][] ofTraces = covariance.ofTraces();
      deviations = IntStream.range(0, neurons)
          .mapToDouble(i -> ofTraces[i][i] > NO_VARIANCE ? Math.sqrt(ofTraces[i][i]) : 0)
          .toArray();
      double[][] correlations = new double[neurons][neurons];
      Parallel.forEach(neurons, i -> {
        for (int j = 0; j < neurons; j++) {
          double product = deviations[i] * deviations[j];
          correlations[i][j] = product > 0 ? ofTraces[i][j] / product : 0;
        }
      });
      lasso = new Lasso(correlations);
    }

    /** Couplings onto some of the neurons. */
    double[][] couplings(int[] targets, int[] signs, boolean screened) {
      return Parallel.map(targets.length, i -> couplings(targets[i], signs, screened)).toArray(double[][]::new);
    }

    private double[] couplings(int target, int[] signs, boolean screened) {
      Range[] ranges = new Range[signs.length];
      double[] products = new double[signs.length];
      double[] standardErrors = errors.onto(target);
      double[] penalties = penalties(target, standardErrors);
      JointObservation observation = trials.observation();
      int least = Math.min(MIN_JOINT_TRIALS, trials.trials());
      for (int i = 0; i < signs.length; i++) {
        boolean related = deviations[i] > 0 && deviations[target] > 0 && penalties[i] > 0 && i != target && !isSameNeuron(i, target)
            && observation.together(i, target) >= least;
        ranges[i] = related ? Range.ofSign(signs[i]) : Range.ZERO;
        products[i] = related ? covariance.withRates()[target][i] / deviations[i] : 0;
      }
      double[] couplings = screened
          ? lasso.solve(products, penalties, ranges, candidates(products, standardErrors))
          : lasso.solve(products, penalties, ranges);
      Arrays.setAll(couplings, i -> couplings[i] == 0 ? 0 : toCoupling(couplings[i], i, target));
      return couplings;
    }

    /**
     * The penalty of a coupling is one standard error. If this error exceeds a typical coupling, because few spikes support the estimate,
     * the penalty is larger in proportion: it is then that of a Laplace prior of this scale.
     */
    private double[] penalties(int target, double[] standardErrors) {
      double rateHz = ratesHz[target];
      double typical = TYPICAL_EFFECT * rateHz / (1 + rateHz / LINEAR_RATE_HZ) / 1000 * covariance.trace().tauMs;
      double[] penalties = new double[standardErrors.length];
      Arrays.setAll(penalties, i -> standardErrors[i] * Math.max(1, toCoupling(standardErrors[i], i, target) / typical));
      return penalties;
    }

    /** The variance of a trace comes from all trials of its neuron, but its product with the target only from those of both. */
    private double toCoupling(double coefficient, int source, int target) {
      JointObservation observation = trials.observation();
      return coefficient / deviations[source] * ((double) observation.together(source, source) / observation.together(source, target));
    }

    private int[] candidates(double[] products, double[] standardErrors) {
      double[] scores = new double[products.length];
      Arrays.setAll(scores, i -> products[i] == 0 ? 0 : products[i] / standardErrors[i]);
      return Screening.candidates(scores, recorded);
    }

    private boolean isSameNeuron(int one, int other) {
      return ofCounts[one][other] > SAME_NEURON * Math.sqrt(ofCounts[one][one] * ofCounts[other][other]);
    }

    /** Known signs; for other neurons, the sign of the sum of their couplings. */
    int[] signs(double[][] couplings) {
      return IntStream.range(0, knownSigns.length)
          .map(i -> knownSigns[i] != 0 ? knownSigns[i] : (int) Math.signum(Arrays.stream(couplings).mapToDouble(row -> row[i]).sum()))
          .toArray();
    }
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

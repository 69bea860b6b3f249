package io.entrain.fit.coupling;

import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.fit.coupling.Lasso.Range;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The regression of neurons on the spike traces of others, at a time constant. The sources of a neuron are those for which its covariances
 * have errors. Safe for several threads.
 *
 * <p>The penalty of a coupling with the standard error e is e max(1, e / c), where c = 0.3 rate tau / (1 + rate / 25 Hz) is a typical
 * coupling onto the neuron.
 */
final class Regression {
  /** Two neurons that were observed together in fewer trials get no coupling. */
  private static final int MIN_JOINT_TRIALS = 10;
  /** Neurons whose counts in the same bins correlate more are taken for one neuron that was sorted twice. */
  private static final double SAME_NEURON = 0.5;
  /** Variance of a trace that is a rounding error, 1/ms^2. */
  private static final double NO_VARIANCE = 1e-15;
  /** The fraction by which one spike typically changes the rate of a coupled neuron at first. */
  private static final double TYPICAL_EFFECT = 0.3;
  /** A current changes a low rate in proportion to the rate. Above about this rate, it adds the same number of spikes to any rate, Hz. */
  private static final double LINEAR_RATE_HZ = 25;

  /**
   * What all regressions in the same trials have in common.
   *
   * @param recorded the number of all recorded neurons, of which the trials may have only a sample
   */
  record Population(BinnedTrials trials, double[] ratesHz, int recorded) {
    Population(BinnedTrials trials, int recorded) {
      this(trials, trials.ratesHz(IntStream.range(0, trials.trials()).toArray()), recorded);
    }
  }

  /** The couplings onto a neuron that are not 0, and their presynaptic neurons in ascending order. */
  record Incoming(int[] sources, double[] couplings) {}

  private final Population population;
  private final JointObservation observation;
  private final FluctuationCovariance.OfTraces covariance;
  private final CovarianceErrors errors;
  /** Standard deviations of the traces, 1/ms; 0: the neuron is silent. */
  private final double[] deviations;
  private final double[] countVariances;
  private @Nullable Lasso ofAll;

  Regression(Population population, FluctuationCovariance.OfTraces covariance, CovarianceErrors errors) {
    this.population = population;
    this.covariance = covariance;
    this.errors = errors;
    observation = population.trials.observation();
    int neurons = population.trials.neurons();
    deviations = IntStream.range(0, neurons).mapToDouble(i -> covariance.ofTraces().get(i, i))
        .map(variance -> variance > NO_VARIANCE ? Math.sqrt(variance) : 0).toArray();
    countVariances = Vectors.of(neurons, i -> covariance.ofCounts().get(i, i));
  }

  /** The regression of each neuron on its sources. They include the neuron itself, which gets no coupling. */
  static Regression of(Population population, FluctuationCovariance fluctuations, double tauMs, int[][] sources) {
    FluctuationCovariance.OfTraces covariance = fluctuations.ofTraces(tauMs, NeuronPairs.within(sources, sources.length));
    return new Regression(population, covariance, fluctuations.errors(covariance, sources));
  }

  FluctuationCovariance.OfTraces covariance() {
    return covariance;
  }

  CovarianceErrors errors() {
    return errors;
  }

  /** Couplings onto some of the neurons, each from its own regression. The other rows are empty. */
  static SparseMatrix couplings(IntFunction<Regression> ofTarget, int[] targets, int[] signs, boolean screened) {
    SparseMatrix couplings = SparseMatrix.zeros(new int[signs.length][0]);
    Parallel.forEach(targets.length, i -> {
      Incoming incoming = ofTarget.apply(targets[i]).new Equation(targets[i]).solve(signs, screened);
      couplings.columns()[targets[i]] = incoming.sources;
      couplings.values()[targets[i]] = incoming.couplings;
    });
    return couplings;
  }

  /** The sources of a neuron that may be its candidates. This needs no covariances of the traces or counts of different neurons. */
  int[] shortlist(int target) {
    Equation equation = new Equation(target);
    return Vectors.select(equation.sources, Screening.shortlist(equation.scores(), population.recorded));
  }

  private synchronized Lasso ofAll() {
    if (ofAll == null) {
      ofAll = among(IntStream.range(0, deviations.length).toArray());
    }
    return ofAll;
  }

  private Lasso among(int[] neurons) {
    double[][] correlations = new double[neurons.length][neurons.length];
    for (int i = 0; i < neurons.length; i++) {
      for (int j = i; j < neurons.length; j++) {
        double product = deviations[neurons[i]] * deviations[neurons[j]];
        correlations[i][j] = product > 0 ? covariance.ofTraces().get(neurons[i], neurons[j]) / product : 0;
        correlations[j][i] = correlations[i][j];
      }
    }
    return new Lasso(correlations);
  }

  /** The regression of one neuron. The arrays have an element for each of its sources. */
  private final class Equation {
    private final int target;
    private final int[] sources;
    private final double[] standardErrors;
    private final double[] penalties;
    private final double[] products;
    private final boolean[] related;

    /**
     * The penalty of a coupling is one standard error. If this error exceeds a typical coupling, because few spikes support the estimate,
     * the penalty is larger in proportion: it is then that of a Laplace prior of this scale.
     */
    Equation(int target) {
      this.target = target;
      sources = errors.coincidence().columns()[target];
      standardErrors = errors.onto(target);
      penalties = new double[sources.length];
      products = new double[sources.length];
      related = new boolean[sources.length];
      double rateHz = population.ratesHz[target];
      double typical = TYPICAL_EFFECT * rateHz / (1 + rateHz / LINEAR_RATE_HZ) / 1000 * covariance.trace().tauMs;
      int least = Math.min(MIN_JOINT_TRIALS, population.trials.trials());
      for (int i = 0; i < sources.length; i++) {
        int source = sources[i];
        penalties[i] = standardErrors[i] * Math.max(1, toCoupling(standardErrors[i], source) / typical);
        related[i] = deviations[source] > 0 && deviations[target] > 0 && penalties[i] > 0 && source != target && !isSameNeuron(source)
            && observation.together(source, target) >= least;
        products[i] = related[i] ? covariance.withRates().get(target, source) / deviations[source] : 0;
      }
    }

    /** Without screening, all neurons must be sources. */
    Incoming solve(int[] signs, boolean screened) {
      int[] free = screened ? Screening.candidates(scores(), population.recorded) : sources;
      int[] neurons = Vectors.select(sources, free);
      Range[] ranges = Arrays.stream(free).mapToObj(i -> related[i] ? Range.ofSign(signs[sources[i]]) : Range.ZERO).toArray(Range[]::new);
      double[] solved =
          (screened ? among(neurons) : ofAll()).solve(Vectors.select(products, free), Vectors.select(penalties, free), ranges);
      int[] coupled = IntStream.range(0, solved.length).filter(i -> solved[i] != 0).toArray();
      return new Incoming(
          Vectors.select(neurons, coupled), Arrays.stream(coupled).mapToDouble(i -> toCoupling(solved[i], neurons[i])).toArray());
    }

    double[] scores() {
      return Vectors.of(products.length, i -> products[i] == 0 ? 0 : products[i] / standardErrors[i]);
    }

    /** The variance of a trace comes from all trials of its neuron, but its product with the target only from those of both. */
    private double toCoupling(double coefficient, int source) {
      return coefficient / deviations[source] * ((double) observation.together(source, source) / observation.together(source, target));
    }

    private boolean isSameNeuron(int source) {
      return covariance.ofCounts().get(target, source) > SAME_NEURON * Math.sqrt(countVariances[source] * countVariances[target]);
    }
  }
}

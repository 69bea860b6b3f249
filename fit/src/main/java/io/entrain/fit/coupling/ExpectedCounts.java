package io.entrain.fit.coupling;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * What is expected in each trial: the mean response of its task, and what slowly changes in this response during the session. The rest is
 * fluctuation. Neurons that drift together would otherwise seem to drive one another.
 *
 * <p>The slow changes of a task are the first cosines over its trials, separately for each neuron and bin. They are fitted to some of the
 * trials, and say nothing of the others. If the observed neurons change, this is done for each of the strata of {@link JointObservation}
 * in place of each task.
 */
final class ExpectedCounts {
  /** One cosine for so many trials: each removes as much of the fluctuations as one trial contains. */
  private static final int TRIALS_PER_COSINE = 12;
  private static final int MOST_COSINES = 5;

  /**
   * The mean response, or a change of it.
   *
   * @param ofTrial its strength in each trial; 0 in trials of other tasks, and in those to which it is not fitted. The sum of squares is
   *     1, and the functions of a task are orthogonal
   * @param counts sum of the fitted trials, each multiplied by its strength
   */
  record Component(double[] ofTrial, SpikeCounts counts) {}

  private final BinnedTrials trials;
  private final IntPredicate fitted;
  private final List<Component> components;

  /**
   * @param fitted the trials from which the responses are estimated
   */
  ExpectedCounts(BinnedTrials trials, IntPredicate fitted) {
    this.trials = trials;
    this.fitted = fitted;
    int[] strata = trials.observation().strata();
    List<double[]> functions = new ArrayList<>();
    for (int stratum : Arrays.stream(strata).distinct().sorted().toArray()) {
      functions.addAll(strengths(Indices.where(strata.length, trial -> strata[trial] == stratum && fitted.test(trial))));
    }
    components = Parallel.map(functions, ofTrial -> new Component(ofTrial, sum(ofTrial)));
  }

  /** Orthogonal functions of the trials of a task: a constant, and slow cosines. */
  private List<double[]> strengths(int[] ofTask) {
    List<double[]> functions = new ArrayList<>();
    for (int f = 0; f <= Math.min(MOST_COSINES, ofTask.length / TRIALS_PER_COSINE) && f < ofTask.length; f++) {
      double[] function = new double[trials.trials()];
      for (int i = 0; i < ofTask.length; i++) {
        function[ofTask[i]] = StrictMath.cos(Math.PI * f * (i + 0.5) / ofTask.length);
      }
      functions.add(Vectors.divided(function, Math.sqrt(Vectors.dot(function, function))));
    }
    return functions;
  }

  private SpikeCounts sum(double[] ofTrial) {
    double[][] sum = new double[trials.neurons()][trials.bins()];
    for (int trial = 0; trial < ofTrial.length; trial++) {
      if (ofTrial[trial] != 0) {
        trials.counts().get(trial).addTo(sum, ofTrial[trial]);
      }
    }
    return SpikeCounts.of(sum);
  }

  List<Component> components() {
    return components;
  }

  /**
   * What a stimulation changes in the mean response, as strong as in all of its trials together: the square root of their number times the
   * difference of the means. Added to the fluctuations around the mean with stimulation, its products make them those around the
   * undisturbed mean.
   */
  SpikeCounts change(int stimulated, int undisturbed) {
    double[][] change = new double[trials.neurons()][trials.bins()];
    int[] with = Arrays.stream(trials.ofTask(stimulated)).filter(fitted).toArray();
    int[] without = Arrays.stream(trials.ofTask(undisturbed)).filter(fitted).toArray();
    int[] counts = trials.observed(with);
    int[] controls = trials.observed(without);
    Arrays.stream(with)
        .forEach(trial -> trials.counts().get(trial).addTo(change, i -> controls[i] == 0 ? 0 : Math.sqrt(counts[i]) / counts[i]));
    Arrays.stream(without).forEach(trial -> trials.counts().get(trial).addTo(change, i -> -Math.sqrt(counts[i]) / controls[i]));
    return SpikeCounts.of(change);
  }

  boolean observes(int trial, int neuron) {
    return trials.observation().observes(trial, neuron);
  }

  /** Indices of the fitted trials. */
  int[] fittedTrials() {
    return IntStream.range(0, trials.trials()).filter(fitted).toArray();
  }

  List<SpikeCounts> fittedCounts() {
    return Arrays.stream(fittedTrials()).mapToObj(trials.counts()::get).toList();
  }

  /** Number of bins of a trial. */
  int bins() {
    return trials.bins();
  }

  /** Number of bins of the fitted trials, without those that the expected responses take up. */
  double fluctuatingBins() {
    return (fittedTrials().length - components.size()) * (double) trials.bins();
  }

  /** In how many of the fitted trials a spike lies, on average. */
  double repetitions() {
    return trials.overlap().repetitions(fittedTrials());
  }

  /** Spikes of a neuron in the bins of a fitted trial, less those that are expected. */
  double[] fluctuation(int trial, int neuron) {
    double[] counts = new double[trials.bins()];
    trials.counts().get(trial).addTo(counts, neuron, 1);
    for (Component component : components) {
      if (component.ofTrial[trial] != 0) {
        component.counts.addTo(counts, neuron, -component.ofTrial[trial]);
      }
    }
    return counts;
  }

  int neurons() {
    return trials.neurons();
  }
}

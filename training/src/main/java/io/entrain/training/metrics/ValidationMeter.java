package io.entrain.training.metrics;

import io.entrain.config.RollingWindow;
import io.entrain.config.SynapticCurrent;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.CurrentObserver;
import io.entrain.engine.simulation.RunningCorrelation;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Compares the synaptic currents of a range of neurons with their targets in several trials of one task, which run one after the other.
 * Keeps one number for each neuron and row of the target, or two if the trials have halves.
 */
public final class ValidationMeter implements TrialObserver {
  private final RollingWindow window;
  private final SynapticCurrent kind;
  private final NeuronTable targets;
  private final NeuronRange neurons;
  /** Sum over the trials of the averaged current, [row][neuron of the range]. */
  private final double[][] currents;
  /** For each neuron, sum over the trials of its correlation, and number of trials in which it has one. */
  private final double[] correlations;
  private final int[] trials;
  /** For each neuron, sum over trials and rows of the squared difference between its averaged current and the target. */
  private final double[] squares;
  /** For each neuron, sum over the trials of the variance of its averaged current over time. */
  private final double[] variances;
  /** The {@link #currents} of the first half of the trials, and their number; 0 if all trials are independent. */
  private double[][] firstHalf = {};
  private int firstTrials;

  public ValidationMeter(RollingWindow window, SynapticCurrent kind, NeuronTable targets, NeuronRange neurons) {
    this.window = window;
    this.kind = kind;
    this.targets = targets;
    this.neurons = neurons;
    currents = new double[window.rows()][neurons.size()];
    correlations = new double[neurons.size()];
    trials = new int[neurons.size()];
    squares = new double[neurons.size()];
    variances = new double[neurons.size()];
  }

  @Override
  public RangeObserver observe(NeuronRange range) {
    return new OfRange(range);
  }

  /** Says that the trials so far, which may depend on each other, are independent of the further ones. */
  public void endFirstHalf(int trialCount) {
    firstHalf = Arrays.stream(currents).map(double[]::clone).toArray(double[][]::new);
    firstTrials = trialCount;
  }

  private final class OfRange extends CurrentObserver {
    private final NeuronRange range;
    private final int first;
    private final RunningCorrelation correlation;

    private OfRange(NeuronRange range) {
      super(window, kind, range);
      this.range = range;
      first = range.from() - neurons.from();
      correlation = new RunningCorrelation(targets, range);
    }

    @Override
    protected void complete(int row, int samples, double[] averages) {
      correlation.complete(row, samples, averages);
      for (int i = 0; i < averages.length; i++) {
        double error = averages[i] - targets.get(row, range.from() + i);
        currents[row][first + i] += averages[i];
        squares[first + i] += error * error;
      }
    }

    @Override
    protected void allComplete(double[] scratch) {
      correlation.copyTo(scratch);
      for (int i = 0; i < range.size(); i++) {
        variances[first + i] += correlation.varianceOfCurrent(i) / window.rows();
        if (!Double.isNaN(scratch[i])) {
          correlations[first + i] += scratch[i];
          trials[first + i]++;
        }
      }
    }
  }

  /**
   * The result, to be called after all trials.
   *
   * @param trained whether a neuron counts
   */
  public Validation.Sums sums(int trialCount, IntPredicate trained) {
    RunningCorrelation ofMean = new RunningCorrelation(targets, neurons);
    double[] mean = new double[neurons.size()];
    double[] squaresOfSums = new double[neurons.size()];
    for (int row = 0; row < currents.length; row++) {
      addRow(row, trialCount, mean, squaresOfSums);
      ofMean.complete(row, 1, mean);
    }
    double[] meanOfTrials = new double[neurons.size()];
    ofMean.copyTo(meanOfTrials);
    double[] singleTrials = new double[neurons.size()];
    double[] errors = new double[neurons.size()];
    double[] ofTargets = new double[neurons.size()];
    double[] ofResponses = new double[neurons.size()];
    for (int i = 0; i < neurons.size(); i++) {
      boolean counts = trained.test(neurons.from() + i);
      singleTrials[i] = counts ? correlations[i] / trials[i] : Double.NaN;
      meanOfTrials[i] = counts ? meanOfTrials[i] : Double.NaN;
      errors[i] = counts ? ExplainedVariance.squareWithoutNoise(squaresOfSums[i], squares[i], trialCount) / currents.length : Double.NaN;
      ofTargets[i] = ofMean.varianceOfTarget(i) / currents.length;
      double ofSum = ofMean.varianceOfCurrent(i) / currents.length * trialCount * trialCount;
      ofResponses[i] = ExplainedVariance.squareWithoutNoise(ofSum, variances[i], trialCount);
      if (firstTrials > 0 && counts) {
        measureInHalves(i, trialCount, errors, ofResponses);
      }
    }
    return new Validation.Sums(
        CorrelationDistribution.of(singleTrials),
        CorrelationDistribution.of(meanOfTrials),
        ExplainedSum.of(new ExplainedVariance(errors, ofTargets), ofResponses));
  }

  /** Replaces the error and the variance of a response by products of the means of both halves, in which their noise cancels. */
  private void measureInHalves(int i, int trialCount, double[] errors, double[] responses) {
    int rows = currents.length;
    double[] first = Vectors.of(rows, row -> firstHalf[row][i] / firstTrials);
    double[] second = Vectors.of(rows, row -> (currents[row][i] - firstHalf[row][i]) / (trialCount - firstTrials));
    double firstMean = Vectors.mean(first);
    double secondMean = Vectors.mean(second);
    double error = 0;
    double response = 0;
    for (int row = 0; row < rows; row++) {
      double target = targets.get(row, neurons.from() + i);
      error += (first[row] - target) * (second[row] - target);
      response += (first[row] - firstMean) * (second[row] - secondMean);
    }
    errors[i] = error / rows;
    responses[i] = response / rows;
  }

  /** Keep this loop in a separate method. Inside {@link #sums}, it takes the JVM much longer to compile, which slows down training. */
  private void addRow(int row, int trialCount, double[] mean, double[] squaresOfSums) {
    for (int i = 0; i < mean.length; i++) {
      mean[i] = currents[row][i] / trialCount;
      double sum = currents[row][i] - trialCount * targets.get(row, neurons.from() + i);
      squaresOfSums[i] += sum * sum;
    }
  }
}

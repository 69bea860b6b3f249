package io.entrain.training.metrics;

import io.entrain.engine.linalg.Vectors;
import io.entrain.input.TargetCorrelation;
import io.entrain.recordings.SmoothingKernel;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Firing rate of a neuron, averaged over trials and smoothed as the recorded rates are, with its standard error. Nothing is known of the
 * time before and after the targets, so the kernel is cut there.
 *
 * @param timesMs middle of each bin, ms after the end of the stimulus
 * @param semHz NaN for a single trial
 */
public record SmoothedRates(double[] timesMs, double[] meanHz, double[] semHz) {
  private static final double MS_PER_SECOND = 1000;

  /** {@code neuron}: position in the results. */
  public static SmoothedRates of(TestResults results, int task, int neuron, SmoothingKernel kernel) {
    TestResults.Timing timing = results.timing();
    double binMs = timing.learnEveryMs();
    int bins = results.tasks().get(task).rows();
    double[] sum = new double[bins];
    double[] squares = new double[bins];
    UnaryOperator<double[]> smoothing = kernel.forSparseSeries(bins, binMs / MS_PER_SECOND);
    for (TestResults.Trial trial : results.tasks().get(task).trials()) {
      double[] hz = new double[bins];
      for (int step : trial.spikeSteps()[neuron]) {
        int bin = (int) Math.floor(((step - 0.5) * timing.dtMs() - timing.stimOffMs()) / binMs); // the middle of a step is on no edge
        if (bin >= 0 && bin < bins) {
          hz[bin] += MS_PER_SECOND / binMs;
        }
      }
      double[] smooth = smoothing.apply(hz);
      for (int bin = 0; bin < bins; bin++) {
        sum[bin] += smooth[bin];
        squares[bin] += smooth[bin] * smooth[bin];
      }
    }
    int trials = results.trials();
    double[] times = Vectors.of(bins, bin -> (bin + 0.5) * binMs);
    double[] mean = Arrays.stream(sum).map(total -> total / trials).toArray();
    double[] sem = Vectors.of(
        bins, bin -> trials > 1
            ? Math.sqrt(Math.max(0, squares[bin] / trials - mean[bin] * mean[bin]) / (trials - 1))
            : Double.NaN);
    return new SmoothedRates(times, mean, sem);
  }

  /**
   * Sorts neurons by the correlation between the target rates and those of the model, averaged over tasks. An undefined one counts as 0,
   * because a neuron that is silent in a task follows nothing there; neurons without any are the last.
   */
  public static int[] bestFirst(TestResults results, int[] positions) {
    SmoothingKernel kernel = results.overview().smoothing();
    double[] fits = Arrays.stream(positions)
        .mapToDouble(neuron -> {
          double[] ofTasks = Vectors.of(
              results.tasks().size(), task -> TargetCorrelation
                  .of(results.tasks().get(task).targetRateHz(neuron), of(results, task, neuron, kernel).meanHz()));
          return Arrays.stream(ofTasks).allMatch(Double::isNaN)
              ? -1
              : Arrays.stream(ofTasks).map(fit -> Double.isNaN(fit) ? 0 : fit).average().orElse(-1);
        }).toArray();
    return IntStream.range(0, positions.length).boxed().sorted(Comparator.comparingDouble(i -> -fits[i])).mapToInt(i -> positions[i])
        .toArray();
  }
}

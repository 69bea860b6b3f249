package io.entrain.training.metrics;

/**
 * Firing rate of one neuron over the training period, averaged over trials, in bins of {@code learnEveryMs}. Bin b holds the spikes at
 * times t (ms after the end of the stimulus) with {@code b * learnEvery < t <= (b + 1) * learnEvery}; the spike of step s lies at time
 * {@code s * dt}. Spikes before the end of the stimulus and after the last bin are not counted.
 *
 * @param edgesMs edges of the bins, ms after the end of the stimulus; one more than there are bins
 * @param meanHz mean over trials of the rate in each bin, Hz
 * @param semHz standard error of that mean (sample standard deviation divided by the square root of the number of trials), Hz; NaN for a
 *     single trial
 */
public record PeristimulusHistogram(double[] edgesMs, double[] meanHz, double[] semHz) {

  /** Returns the histogram of one neuron over the trials of a task; {@code chosen} is its index in {@link TestResults#neurons}. */
  public static PeristimulusHistogram of(TestResults results, int task, int chosen) {
    return of(results, task, chosen, 1);
  }

  /** As the other method, in bins of {@code periods} times {@code learnEveryMs}. */
  public static PeristimulusHistogram of(TestResults results, int task, int chosen, int periods) {
    double[] edgesMs = edges(results.timing(), Math.ceilDiv(results.tasks().get(task).rows(), periods), periods);
    long[] sum = new long[edgesMs.length - 1];
    long[] sumOfSquares = new long[sum.length];
    for (TestResults.Trial trial : results.tasks().get(task).trials()) {
      int[] counts = count(results.timing(), trial.spikeSteps()[chosen], sum.length, periods);
      for (int bin = 0; bin < counts.length; bin++) {
        sum[bin] += counts[bin];
        sumOfSquares[bin] += (long) counts[bin] * counts[bin];
      }
    }
    return ofCounts(edgesMs, sum, sumOfSquares, results.trials());
  }

  public int bins() {
    return meanHz.length;
  }

  /** Centre of a bin, ms after the end of the stimulus. */
  public double centreMs(int bin) {
    return (edgesMs[bin] + edgesMs[bin + 1]) / 2;
  }

  private static PeristimulusHistogram ofCounts(double[] edgesMs, long[] sum, long[] sumOfSquares, int trials) {
    double[] meanHz = new double[sum.length];
    double[] semHz = new double[sum.length];
    for (int bin = 0; bin < sum.length; bin++) {
      double hzPerSpike = 1000 / (edgesMs[bin + 1] - edgesMs[bin]);
      double mean = (double) sum[bin] / trials;
      double scatter = (double) (trials * sumOfSquares[bin] - sum[bin] * sum[bin]) / trials;
      meanHz[bin] = hzPerSpike * mean;
      semHz[bin] = trials > 1 ? hzPerSpike * Math.sqrt(scatter / (trials - 1) / trials) : Double.NaN;
    }
    return new PeristimulusHistogram(edgesMs, meanHz, semHz);
  }

  private static int[] count(TestResults.Timing timing, int[] spikeSteps, int bins, int periods) {
    int stimOff = steps(timing.stimOffMs(), timing);
    int width = periods * steps(timing.learnEveryMs(), timing);
    int[] counts = new int[bins];
    for (int step : spikeSteps) {
      int bin = Math.floorDiv(step - stimOff - 1, width);
      if (bin >= 0 && bin < bins) {
        counts[bin]++;
      }
    }
    return counts;
  }

  /** Edges of the bins. The last bin ends with the trial if the training period is not a whole number of bins. */
  private static double[] edges(TestResults.Timing timing, int bins, int periods) {
    int trained = timing.steps() - steps(timing.stimOffMs(), timing);
    int width = periods * steps(timing.learnEveryMs(), timing);
    double[] edgesMs = new double[bins + 1];
    for (int edge = 0; edge <= bins; edge++) {
      edgesMs[edge] = Math.min((long) edge * width, trained) * timing.dtMs();
    }
    return edgesMs;
  }

  private static int steps(double ms, TestResults.Timing timing) {
    return Math.toIntExact((long) Math.rint(ms / timing.dtMs()));
  }
}

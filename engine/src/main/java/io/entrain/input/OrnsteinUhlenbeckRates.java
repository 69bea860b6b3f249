package io.entrain.input;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import io.entrain.random.RandomStream;
import java.util.Arrays;

/**
 * Independent rates: an Ornstein-Uhlenbeck path for each neuron, which begins at its mean, averaged over a moving window. Negative rates
 * become 0. Arguments: mu (mean, Hz), b (rate of return, 1/ms), sig (strength of the noise, Hz per square root of ms), wid (half width of
 * the window, ms), and optionally tasks: the neurons are divided among this many tasks, and fire only in their own, so that each task has
 * its own weights from them.
 */
public final class OrnsteinUhlenbeckRates implements FeedForwardRates {
  private final RandomStream random;
  private final OrnsteinUhlenbeckPath path;
  private final double mean;
  private final int halfWindow;
  private final int tasks;

  public OrnsteinUhlenbeckRates(ExperimentConfig experiment, PluginConfig args) {
    random = RandomStream.of(experiment.seed(), "feed-forward-rates");
    mean = args.number("mu");
    int steps = experiment.time().feedForwardInterval();
    path = new OrnsteinUhlenbeckPath(0, args.number("b"), args.number("sig"), steps * experiment.time().dtMs());
    halfWindow = experiment.time().steps(args.number("wid")) / steps;
    tasks = args.args().containsKey("tasks") ? args.integer("tasks") : 1;
    ConfigException.requireAtLeast(1, "feedforward_rates.args.tasks", tasks);
  }

  @Override
  public boolean differsBetweenTasks() {
    return tasks > 1;
  }

  @Override
  public void draw(int task, int neuron, double[] rows) {
    if (neuron % tasks == task % tasks) {
      draw(neuron, rows);
    } else {
      Arrays.fill(rows, 0);
    }
  }

  @Override
  public void draw(int neuron, double[] rows) {
    double[] deviation = new double[rows.length];
    path.draw(random, neuron, 0, deviation);
    double[] sums = new double[rows.length + 1];
    for (int row = 0; row < rows.length; row++) {
      sums[row + 1] = sums[row] + deviation[row];
    }
    for (int row = 0; row < rows.length; row++) {
      int from = Math.max(0, row - halfWindow);
      int to = Math.min(rows.length, row + halfWindow + 1);
      rows[row] = Math.max(0, mean + (sums[to] - sums[from]) / (to - from));
    }
  }
}

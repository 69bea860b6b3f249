package io.entrain.training.metrics;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.SynapticCurrent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/** Generates test results like those of a trained network: sinusoidal targets, currents that follow them with noise, Poisson spikes. */
public final class SyntheticResults {
  private static final int STEPS = 20_000;
  private static final double DT_MS = 0.1;
  private static final double STIM_OFF_MS = 1000;
  private static final double LEARN_EVERY_MS = 10;
  private static final int ROWS = 100;

  private SyntheticResults() {}

  public static TestResults of(int neurons, int trials, int tasks) {
    return of(IntStream.range(0, neurons).toArray(), trials, tasks, false);
  }

  public static TestResults of(int[] neurons, int trials, int tasks, boolean recorded) {
    Random random = new Random(7);
    int count = neurons.length;
    List<TestResults.Task> results = new ArrayList<>();
    for (int task = 0; task < tasks; task++) {
      float[][] target = new float[ROWS][count];
      float[][] rate = new float[ROWS][count];
      List<TestResults.Trial> ofTask =
          IntStream.range(0, trials).mapToObj(_ -> new TestResults.Trial(new float[ROWS][count], new int[count][], 0)).toList();
      for (int i = 0; i < count; i++) {
        double phase = random.nextDouble() * 2 * Math.PI;
        double bias = 0.4 * random.nextGaussian();
        for (int row = 0; row < ROWS; row++) {
          target[row][i] = (float) (bias + 0.5 * Math.sin(2 * Math.PI * (row + 1) / ROWS - phase));
          rate[row][i] = (float) (25 / (1 + Math.exp(-3 * (target[row][i] - 0.7))));
        }
        for (TestResults.Trial trial : ofTask) {
          double noise = 0;
          for (int row = 0; row < ROWS; row++) {
            noise = 0.85 * noise + 0.12 * random.nextGaussian();
            trial.currents()[row][i] = (float) (bias + 0.85 * (target[row][i] - bias) + noise);
          }
          trial.spikeSteps()[i] = poisson(random, rate, i);
        }
      }
      results.add(new TestResults.Task(target, rate, ofTask, Map.of()));
    }
    List<TestCorrelations> correlations =
        IntStream.range(0, tasks)
            .mapToObj(
                _ -> new TestCorrelations(
                    alternating(count, 0.25, 0.75),
                    alternating(count, 0.5, 1),
                    trials == 1 ? Optional.empty() : Optional.of(new ExplainedVariance(alternating(count, 1, 4), alternating(count, 2, 2))),
                    Optional.empty(),
                    Optional.empty()))
            .toList();
    TestResults.Timing timing = new TestResults.Timing(STEPS, DT_MS, STIM_OFF_MS, LEARN_EVERY_MS);
    List<InputBalance> balances =
        IntStream.range(0, tasks).mapToObj(_ -> new InputBalance(new double[] {1.5, Double.NaN}, new double[] {-0.25, Double.NaN}))
            .toList();
    return new TestResults(
        neurons, timing, SynapticCurrent.TOTAL, recorded, results, new ScoredTasks(results.size(), false), correlations, balances, 100,
        "0123456789abcdef", AttributeTable.ofRows(0), NetworkOverview.NONE, "");
  }

  /** The same results with other knowledge of the neurons and the network. */
  public static TestResults with(TestResults results, AttributeTable neurons, NetworkOverview overview) {
    return new TestResults(
        results.neurons(), results.timing(), results.measured(), results.recordedRates(), results.tasks(), results.scored(),
        results.correlations(), results.balances(), results.checkpointLoop(), results.parametersDigest(), neurons, overview, "");
  }

  /** Numbers for at least two neurons. */
  private static double[] alternating(int count, double even, double odd) {
    return IntStream.range(0, Math.max(2, count)).mapToDouble(neuron -> neuron % 2 == 0 ? even : odd).toArray();
  }

  private static int[] poisson(Random random, float[][] rate, int neuron) {
    return IntStream.rangeClosed(1, STEPS)
        .filter(
            step -> {
              int row = (int) (((step - 1) * DT_MS - STIM_OFF_MS) / LEARN_EVERY_MS);
              return random.nextDouble() < rate[Math.clamp(row, 0, ROWS - 1)][neuron] * DT_MS / 1000;
            })
        .toArray();
  }
}

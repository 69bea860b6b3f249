package io.entrain.fit.teacher;

import static io.entrain.engine.linalg.RateNetworkKernel.TRIALS;
import static io.entrain.fit.teacher.Teacher.UNITS;

import io.entrain.engine.linalg.DenseRows;
import io.entrain.engine.parallel.Parallel;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The gradient of a batch of trials. Its groups run in parallel, and are added in order, so the threads do not change it. */
final class Backpropagation {
  static final int BATCH = 16;
  private static final int GROUPS = BATCH / TRIALS;

  /** The loss of a batch without the penalty, and the mean rate of each unit in it. */
  record Result(double loss, double[] rates) {}

  private final RateNetwork network;
  private final InputTraces inputs;
  private final Loss loss;
  private final List<TrialGroup> groups;
  private final DenseRows pressure = new DenseRows(1, UNITS);

  Backpropagation(RateNetwork network, InputTraces inputs, Loss loss) {
    this.network = network;
    this.inputs = inputs;
    this.loss = loss;
    groups = Stream.generate(() -> new TrialGroup(network, inputs, loss)).limit(GROUPS).toList();
  }

  /**
   * Writes the gradient of the loss and of the penalty on rates into the layers.
   *
   * @param byRates the derivative of the penalty by the mean rate of each unit
   */
  Result run(int[] batch, long noiseKey, double[] byRates) {
    // Trials of similar length share a group, and the longest ones begin.
    int[] sorted = Arrays.stream(batch).boxed().sorted(Comparator.comparingInt(trial -> -inputs.steps(trial))).mapToInt(i -> i).toArray();
    int[] steps = IntStream.range(0, GROUPS).map(group -> inputs.steps(sorted[group * TRIALS])).toArray();
    double samples = TRIALS * (double) Arrays.stream(steps).sum();
    for (int unit = 0; unit < UNITS; unit++) {
      pressure.set(0, unit, byRates[unit] / samples / (1 - inputs.kept()));
    }
    double[] losses = new double[GROUPS];
    Parallel.forEach(GROUPS, index -> {
      int[] trials = Arrays.copyOfRange(sorted, index * TRIALS, (index + 1) * TRIALS);
      TrialGroup group = groups.get(index);
      group.forward(trials, steps[index], RandomStream.mix(noiseKey + index));
      losses[index] = group.evaluate(trials, 1f / BATCH);
      group.backward(steps[index], pressure);
    });
    network.layers().forEach(layer -> Arrays.fill(layer.gradient, 0));
    double sum = 0;
    double[] rates = new double[UNITS];
    for (int index = 0; index < GROUPS; index++) {
      TrialGroup group = groups.get(index);
      sum += losses[index];
      network.currents.addGradient(group.byCurrentWeights, network.firstSource());
      network.outputs.addGradient(group.byOutputWeights, 0);
      for (int i = 0; i < TRIALS * UNITS; i++) {
        rates[i % UNITS] += group.rateSums.get(i / UNITS, i % UNITS) / samples;
      }
    }
    network.maskGradient(loss.training().readsInputs());
    return new Result(sum, rates);
  }
}

package io.entrain.fit.teacher;

import static io.entrain.fit.teacher.SmallTasks.CELL;
import static io.entrain.fit.teacher.Teacher.UNITS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.teacher.PoissonLoss.Counts;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BackpropagationTest {
  private static final StepSeries INPUTS = SmallTasks.cues(10, 250);
  private static final int[] BATCH = IntStream.range(0, Backpropagation.BATCH).map(i -> i * 3 % SmallTasks.TRIALS).toArray();

  /** More outputs than a panel of a matrix has columns. */
  private static final int OUTPUTS = 70;

  private final Random random = new Random(1);

  @ParameterizedTest
  @EnumSource(names = {"FREE", "NONE"})
  void shouldAgreeWithFiniteDifferencesOfTheSquaredError(Recurrence recurrence) {
    StepSeries wanted = SmallTasks.series(
        OUTPUTS, 10, 250,
        (trial, timeMs, output) -> timeMs < 60 + 10 * trial || timeMs > 220 || random.nextInt(4) == 0
            ? Double.NaN
            : output + SmallTasks.side(trial) * timeMs);

    assertGradient(new SquaredError(wanted), recurrence);
  }

  /** The bins are no multiple of the steps, two sessions have other neurons, and some bins are not observed. */
  @Test
  void shouldAgreeWithFiniteDifferencesOfThePoissonLoss() {
    List<Counts> counts = IntStream.range(0, SmallTasks.TRIALS).mapToObj(trial -> {
      int[] neurons = (trial < 4 ? IntStream.range(0, 3) : IntStream.range(3, OUTPUTS)).toArray();
      float[] values = new float[10 * neurons.length];
      for (int i = 0; i < values.length; i++) {
        values[i] = random.nextInt(5) == 0 ? Float.NaN : random.nextInt(2 + trial % 2);
      }
      return new Counts(neurons, values);
    }).toList();

    PoissonLoss loss = new PoissonLoss(counts, 25, Collections.nCopies(OUTPUTS, CELL), INPUTS);
    assertGradient(loss, Recurrence.FREE);
    List<float[]> expected = SmallTasks.series(OUTPUTS, 25, 250, (_, _, _) -> random.nextDouble()).trials();
    assertGradient(loss.withExpected(IntStream.range(0, SmallTasks.TRIALS).toArray(), expected), Recurrence.FREE);
  }

  private void assertGradient(Loss loss, Recurrence recurrence) {
    TeacherDesign design = TeacherDesign.of(1, 512, recurrence);
    InputTraces traces = new InputTraces(INPUTS, design);
    RateNetwork network = new RateNetwork(design, CELL, traces, 10, loss);
    Backpropagation backpropagation = new Backpropagation(network, traces, loss);
    double[] byRates = Vectors.of(UNITS, _ -> 0.002 * random.nextGaussian());
    backpropagation.run(BATCH, 7, byRates);
    List<float[]> gradients = network.layers().stream().map(layer -> layer.gradient.clone()).toList();

    int[] sources = {0, UNITS, network.tonic, network.one, network.one + 1};
    int checked = 0;
    for (int index = 0; index < gradients.size(); index++) {
      Layer layer = network.layers().get(index);
      for (int block = 0; sources[block] < layer.sources; block++) {
        double[] gradient = new double[layer.parameters.length];
        double[] direction = new double[gradient.length];
        for (int i = sources[block] * layer.receivers; i < sources[block + 1] * layer.receivers; i++) {
          gradient[i] = gradients.get(index)[i];
          // Random sizes reveal wrong elements, and the signs of the gradient keep the difference above the rounding errors.
          direction[i] = 0.003 * Math.signum(gradient[i]) * random.nextDouble();
        }
        if (Vectors.dot(gradient, direction) != 0) {
          double difference = objective(network, layer, direction, 1, backpropagation, byRates)
              - objective(network, layer, direction, -1, backpropagation, byRates);
          assertThat(difference / 2).as("layer %d, block %d", index, block)
              .isCloseTo(Vectors.dot(gradient, direction), withinPercentage(1));
          checked++;
        }
      }
    }
    assertThat(checked).isEqualTo(4 + (recurrence == Recurrence.NONE ? 0 : 1) + (loss.training().readsInputs() ? 1 : 0));
  }

  private static double objective(
      RateNetwork network, Layer layer, double[] direction, int sign, Backpropagation backpropagation, double[] byRates) {
    float[] before = layer.parameters.clone();
    for (int i = 0; i < before.length; i++) {
      layer.parameters[i] += (float) (sign * direction[i]);
    }
    network.publish();
    Backpropagation.Result result = backpropagation.run(BATCH, 7, byRates);
    System.arraycopy(before, 0, layer.parameters, 0, before.length);
    return result.loss() + Vectors.dot(result.rates(), byRates);
  }
}

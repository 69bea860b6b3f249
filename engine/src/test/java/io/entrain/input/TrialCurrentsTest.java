package io.entrain.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.network.NeuronRange;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Neurons 0 and 1 share two factors. Neuron 2 has the loadings of neuron 0, but belongs to another group. */
class TrialCurrentsTest {
  private static final TrialCurrents CURRENTS =
      new TrialCurrents(new int[] {0, 0, 1}, new double[][] {{1, 1}, {-1, 0}, {1, 1}}, new double[] {0, 1, 0}, TimeCourse.CONSTANT);

  private static double[] draw(String kind, int trial) {
    return CURRENTS.draw(7, kind, trial, new NeuronRange(0, 3));
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 2", "1, 1, 2", "0, 1, -1", "0, 2, 0", "1, 2, 0"})
  void shouldHaveTheCovarianceOfTheFactorModel(int one, int other, double covariance) {
    double mean = IntStream.range(0, 10_000).mapToObj(trial -> draw("test", trial)).mapToDouble(all -> all[one] * all[other]).average()
        .orElseThrow();

    assertThat(mean).isCloseTo(covariance, within(0.1));
  }

  @Test
  void shouldDependOnTheKindOfTrialButNotOnTheRange() {
    assertThat(draw("test", 5)).endsWith(CURRENTS.draw(7, "test", 5, new NeuronRange(1, 3))).doesNotContain(draw("training", 5));
  }
}

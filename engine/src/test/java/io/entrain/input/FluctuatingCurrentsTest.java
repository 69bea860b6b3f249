package io.entrain.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.Collections;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each of 40 neurons has a variance of 2. Half of it is shared with every second neuron, and three quarters fluctuate. */
class FluctuatingCurrentsTest {
  private static final double DT_MS = 0.5;
  private static final NeuronRange ALL = new NeuronRange(0, 40);
  private static final TrialCurrents MODEL = new TrialCurrents(
      IntStream.range(0, 40).map(neuron -> neuron % 2).toArray(), Collections.nCopies(40, new double[] {0.6, 0.8}).toArray(double[][]::new),
      DoubleStream.generate(() -> 1).limit(40).toArray(), new TimeCourse(0.25, 50));

  private static FluctuatingCurrents currents(int trial, int sign, NeuronRange range) {
    return new FluctuatingCurrents(MODEL, 7, "test", trial, sign, range, DT_MS, MODEL.draw(7, "test", trial, range));
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 2", "0, 50, 2", "0, 150, 2", "2, 0, 1", "2, 50, 1", "1, 0, 0"})
  void shouldHaveTheCovarianceOfTheModelFromTheFirstStepOn(int other, int lagMs, double withoutLag) {
    NeuronRange three = new NeuronRange(0, 3);
    double covariance = IntStream.range(0, 5000).mapToDouble(trial -> {
      double[] constant = MODEL.draw(7, "test", trial, three);
      FluctuatingCurrents currents = currents(trial, 1, three);
      return (constant[0] + currents.at(1)[0]) * (constant[other] + currents.at(1 + 2 * lagMs)[other]);
    }).average().orElseThrow();
    assertThat(covariance).isCloseTo(withoutLag * (0.25 + 0.75 * Math.exp(-lagMs / 50.0)), within(0.1));
  }

  @ParameterizedTest
  @CsvSource({"0, 16", "16, 40", "19, 20", "5, 37"})
  void shouldHaveTheSameBitsInAnyRange(int from, int to) {
    assertThat(currents(3, 1, new NeuronRange(from, to)).at(333)).isEqualTo(Arrays.copyOfRange(currents(3, 1, ALL).at(333), from, to));
  }

  @Test
  void shouldHoldItsValuesForTenMillisecondsAndHaveAnExactOpposite() {
    FluctuatingCurrents currents = currents(3, 1, ALL);
    double[] first = currents.at(20).clone();
    assertThat(currents.constantUntil(20)).isEqualTo(39);
    assertThat(currents.at(39)).isEqualTo(first).isEqualTo(Arrays.stream(currents(3, -1, ALL).at(20)).map(value -> -value).toArray());
    assertThat(currents.at(40)).doesNotContain(first);
  }

  @Test
  void shouldClipTheWholeCurrentAtThreeStandardDeviations() {
    double constant = MODEL.draw(7, "test", 3, ALL)[0];
    FluctuatingCurrents currents = currents(3, 1, ALL);
    assertThat(IntStream.range(0, 20_000).mapToDouble(row -> Math.abs(constant + currents.at(20 * row)[0])).max().orElseThrow())
        .isCloseTo(3 * Math.sqrt(2), within(1e-12));
  }
}

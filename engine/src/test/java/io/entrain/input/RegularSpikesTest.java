package io.entrain.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.Precision;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Steps of 1 ms. From step 11 on, a neuron has 130 Hz for 60 steps, of which 10 are the lead-in; then 0 and 410 Hz for 50 steps each. */
class RegularSpikesTest {
  private static final TimeConfig TIME = new TimeConfig(1, 0, 20, 150, 10, 10, 0, 1, 10, 50);

  private static RegularSpikes spikes(double phase) {
    RealArray[] rows =
        DoubleStream.of(130, 0, 410).mapToObj(hz -> RealArray.copyOf(Precision.FLOAT32, new double[] {hz}, 1)).toArray(RealArray[]::new);
    return new RegularSpikes(TIME, SparseRates.of(new NeuronTable(new NeuronRange(0, 1), rows)), new double[] {phase});
  }

  private static int[] steps(RegularSpikes spikes, int first, int last) {
    return IntStream.rangeClosed(first, last).filter(step -> spikes.draw(step, new int[1]) == 1).toArray();
  }

  @ParameterizedTest
  @CsvSource({"11, 70, 7.8", "71, 120, 0", "121, 170, 20.5", "40, 40, 0.13"})
  void shouldFireTheExpectedNumberOnAverageAndNeverAWholeSpikeMoreOrLess(int first, int last, double expected) {
    List<Integer> counts = IntStream.range(0, 100).mapToObj(i -> steps(spikes((i + 0.5) / 100), first, last).length).toList();
    assertThat(counts).allMatch(count -> Math.abs(count - expected) < 1);
    assertThat(counts.stream().mapToInt(Integer::intValue).average().orElseThrow()).isCloseTo(expected, within(1e-9));
  }

  @Test
  void shouldRepeatItsSpikesForASecondObserver() {
    RegularSpikes spikes = spikes(0.3);
    assertThat(steps(spikes, 11, 170)).hasSize(28).isEqualTo(steps(spikes, 11, 170)).endsWith(steps(spikes, 130, 170));
  }
}

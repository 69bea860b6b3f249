package io.entrain.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SelectivityTest {
  @Test
  void shouldDivideTheRangeOfTheRatesOfFastEnoughNeuronsByTheirMean() {
    List<double[]> ratesHz = List.of(new double[] {2, 0.1, 8}, new double[] {6, 0.9, 8}, new double[] {4, 0.5, 8});
    List<double[]> noiseHz = List.of(new double[] {0.5, 1, 0}, new double[] {-0.5, 1, 2}, new double[] {0, 1, 0});
    Selectivity measured = Selectivity.of("all", Selectivity.measurable(List.of(0, 1, 2), ratesHz), ratesHz, noiseHz);
    assertThat(measured.neurons()).containsExactly(0, 2);
    assertThat(measured.values()).containsExactly(1, 0);
    assertThat(measured.preferredTasks()).containsExactly(1, 0);
    assertThat(measured.chance()).isEqualTo(0.25);
  }
}

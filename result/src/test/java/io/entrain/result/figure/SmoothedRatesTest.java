package io.entrain.result.figure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.recordings.SmoothingKernel;
import io.entrain.training.metrics.SmoothedRates;
import io.entrain.training.metrics.SyntheticResults;
import io.entrain.training.metrics.TestResults;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Trials with 1 s of stimulus and 1 s of targets, in rows of 10 ms. */
final class SmoothedRatesTest {
  private static final SmoothingKernel BOX = new SmoothingKernel(SmoothingKernel.Shape.BOX, 0.05);

  private final TestResults results = SyntheticResults.of(1, 2, 1);

  private SmoothedRates smooth(int[] firstTrial, int[] secondTrial) {
    results.tasks().getFirst().trials().get(0).spikeSteps()[0] = firstTrial;
    results.tasks().getFirst().trials().get(1).spikeSteps()[0] = secondTrial;
    return SmoothedRates.of(results, 0, 0, BOX);
  }

  @Test
  void shouldSpreadASpikeOverTheKernel() {
    SmoothedRates rates = smooth(new int[] {15_050}, new int[] {15_050});
    assertThat(rates.timesMs()[50]).isEqualTo(505);
    assertThat(Arrays.copyOfRange(rates.meanHz(), 47, 54)).containsExactly(new double[] {0, 20, 20, 20, 20, 20, 0}, within(1e-9));
  }

  @Test
  void shouldCutTheKernelWhereTheTargetsBegin() {
    assertThat(smooth(new int[] {10_001, 9_999}, new int[] {10_001, 9_999}).meanHz()[0]).isCloseTo(100 / 3.0, within(1e-9));
  }

  @Test
  void shouldStateTheStandardErrorOfTheMean() {
    SmoothedRates rates = smooth(new int[] {15_050}, new int[0]);
    assertThat(rates.meanHz()[50]).isCloseTo(10, within(1e-9));
    assertThat(rates.semHz()[50]).isCloseTo(10, within(1e-9));
  }
}

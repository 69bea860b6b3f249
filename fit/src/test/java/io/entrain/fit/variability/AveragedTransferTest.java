package io.entrain.fit.variability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.input.RicciardiTransfer;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AveragedTransferTest {
  private static final RicciardiTransfer CELL = new RicciardiTransfer(0.65, 10, 1, 0, 0.5);

  @ParameterizedTest
  @CsvSource({"1, 0.5", "5, 4", "40, 10"})
  void shouldKeepTheMeanRateAndReachTheVariance(double meanHz, double deviationHz) {
    double input = CELL.meanInput(meanHz);
    AveragedTransfer transfer = AveragedTransfer.withVariance(CELL, input, deviationHz * deviationHz);
    double lowered = transfer.compensated(new double[] {input})[0];
    SplittableRandom random = new SplittableRandom(1);

    double[] ratesHz = DoubleStream.generate(() -> CELL.rate(random.nextGaussian(lowered, transfer.deviation()))).limit(50_000).toArray();

    assertThat(Arrays.stream(ratesHz).average().orElseThrow()).isCloseTo(meanHz, within(0.02 * meanHz));
    assertThat(Math.sqrt(Arrays.stream(ratesHz).map(hz -> (hz - meanHz) * (hz - meanHz)).average().orElseThrow()))
        .isCloseTo(deviationHz, within(0.03 * deviationHz));
  }

  @Test
  void shouldLimitTheCurrentAndLeaveTargetsAloneWithoutOne() {
    assertThat(AveragedTransfer.withVariance(CELL, 0, 1e6).deviation()).isEqualTo(0.6);
    assertThat(AveragedTransfer.withVariance(CELL, 0, 0).compensated(new double[] {-0.33, Double.NaN})).containsExactly(-0.33, Double.NaN);
  }
}

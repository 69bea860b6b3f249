package io.entrain.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.entrain.config.ConfigException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class SimulatedTransferTest {
  @Test
  void shouldFollowAKnownFunctionBetweenItsPointsAndInvertIt() {
    RicciardiTransfer known = new RicciardiTransfer(0.65, 10, 1, 0, 2);
    double[] ratesHz = {0.2, 0.6, 1.4, 3, 6, 11, 19, 32, 55, 90, 150, 250};
    SimulatedTransfer transfer = SimulatedTransfer.through(Arrays.stream(ratesHz).map(known::meanInput).toArray(), ratesHz, 2);
    for (double rateHz = 1; rateHz < 250; rateHz *= 1.1) {
      assertThat(transfer.rate(known.meanInput(rateHz))).isCloseTo(rateHz, withinPercentage(4));
      assertThat(transfer.rate(transfer.meanInput(rateHz))).isCloseTo(rateHz, within(1e-9));
    }
    assertThat(transfer.unit()).isCloseTo(1, within(0.1));
  }

  @Test
  void shouldEndAtTheHighestRateOfACellThatStrongCurrentsBlock() {
    SimulatedTransfer transfer = SimulatedTransfer.through(new double[] {0, 1, 2, 3, 4, 5}, new double[] {0, 4, 16, 64, 65, 0}, 1);
    assertThat(transfer.inputs()).containsExactly(0, 1, 2, 3);
    assertThat(transfer.rate(-1)).isZero();
    assertThat(transfer.rate(5)).isCloseTo(64, within(1e-9));
    assertThatThrownBy(() -> transfer.meanInput(70)).isInstanceOf(ConfigException.class).hasMessageContaining("from 0 to 64.000 Hz");
  }
}

package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NeuronWorkTest {
  @Test
  void shouldChargeASharedCovarianceOnce() {
    long[] work = NeuronWork.cumulative(new int[] {0, 100, 200, 300, 300}, new int[] {0, 0, 1, -1});

    long steps = work[4] - work[3];
    long ownCovariance = work[3] - work[2] - steps - 100;
    assertThat(ownCovariance).isPositive();
    assertThat(work[2]).isEqualTo(2 * (steps + 100) + ownCovariance);
  }
}

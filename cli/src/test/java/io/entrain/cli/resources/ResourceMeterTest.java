package io.entrain.cli.resources;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ResourceMeterTest {
  @Test
  void shouldMeasureThisProcessWithinTheLimitsOfTheMachine() {
    try (ResourceMeter meter = new ResourceMeter()) {
      ResourceSample sample = meter.measure();
      assertThat(sample.processors()).isPositive();
      assertThat(sample.cores()).isNotNegative();
      assertThat(sample.memory()).isPositive().isLessThanOrEqualTo(sample.installedMemory());
      assertThat(sample.watts().isPresent()).isEqualTo(meter.powerProblem().isEmpty());
    }
  }
}

package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.entrain.config.ConfigException;
import io.entrain.training.checkpoint.RestorePoint;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TrainOptionsTest {
  @Test
  void shouldRefuseOptionsOutOfRange() {
    assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> TrainOptions.ofLoops(0)).withMessage("loops = 0: must be at least 1");
    assertThatExceptionOfType(ConfigException.class)
        .isThrownBy(() -> TrainOptions.ofLoops(1).from(new RestorePoint.Loop(0)))
        .withMessage("restore point = 0: must be at least 1");
    assertThatExceptionOfType(ConfigException.class)
        .isThrownBy(() -> new TrainOptions(1, 1, false, null, Duration.ofSeconds(-1), 0))
        .withMessage("checkpoint interval = PT-1S: must not be negative");
  }
}

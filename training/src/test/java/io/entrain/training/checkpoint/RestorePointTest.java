package io.entrain.training.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestorePointTest {
  private static RestorePoint any(SplittableRandom random) {
    return switch (random.nextInt(5)) {
      case 0 -> new RestorePoint.Best();
      case 1 -> new RestorePoint.Latest();
      default -> new RestorePoint.Loop(1 + (random.nextInt(999_999_999) >> random.nextInt(30)));
    };
  }

  @Test
  void shouldParseItsOwnText() {
    for (long seed = 0; seed < 1000; seed++) {
      RestorePoint point = any(new SplittableRandom(seed));
      assertThat(RestorePoint.parse(point.text())).as("seed %d", seed).contains(point);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-1", "+1", "01", "1000000000", "1 ", "Best", "newest", "none"})
  void shouldRefuseOtherText(String text) {
    assertThat(RestorePoint.parse(text)).isEmpty();
  }
}

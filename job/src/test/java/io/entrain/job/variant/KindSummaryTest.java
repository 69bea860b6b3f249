package io.entrain.job.variant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.job.variant.NetworkResult.State;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class KindSummaryTest {
  private static NetworkResult result(String settings, long seed, double explained) {
    Combination combination = new Combination(List.of(SweptParameter.parse(settings, "--set").settings().getFirst(), Setting.seed(seed)));
    return Double.isNaN(explained)
        ? NetworkResult.incomplete(combination, Path.of("x"), State.FAILED, "diverged", 0)
        : new NetworkResult(combination, Path.of("x"), State.COMPLETE, "", 10, 4, 3, 0.9, explained, "0.7.0");
  }

  @Test
  void shouldSummariseOverSeeds() {
    List<KindSummary> kinds =
        KindSummary.of(List.of(result("K = 5", 1, 0.5), result("K = 5", 2, 0.7), result("K = 6", 1, 0.8), result("K = 6", 2, Double.NaN)));
    assertThat(kinds).extracting(KindSummary::settings).containsExactly("K = 5", "K = 6");
    assertThat(kinds.getFirst().mean()).isCloseTo(0.6, within(1e-12));
    assertThat(kinds.getFirst().deviation()).isCloseTo(Math.sqrt(0.02), within(1e-12));
    assertThat(kinds.getFirst().best().orElseThrow().combination().seed()).isEqualTo("2");
  }

  @Test
  void shouldLeaveOutNetworksThatFailed() {
    KindSummary kind = KindSummary.of(List.of(result("K = 6", 1, 0.8), result("K = 6", 2, Double.NaN))).getFirst();
    assertThat(kind.networks()).isEqualTo(2);
    assertThat(kind.mean()).isEqualTo(0.8);
    assertThat(kind.deviation()).isNaN();
  }
}

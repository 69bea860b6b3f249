package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.memory.Footprint;
import org.junit.jupiter.api.Test;

class WorkBalanceTest {
  private static final long[] HALVES = {50, 50};
  private static final long[] ROOM = {100, 100};

  /** 100 batches of neurons, of which the last 50 take this many times as long as the others. */
  private static Footprint network(double factor) {
    return new Footprint(
        1600, 0, 0, false, _ -> 0, Footprint.UNKNOWN.speed(),
        count -> Math.min(count, 800) + Math.round(factor * Math.max(0, count - 800)), 0);
  }

  @Test
  void shouldGiveEachNodeItsShareOfTheWork() {
    assertThat(WorkBalance.apply(network(5), HALVES, ROOM)).containsExactly(70, 30);
    assertThat(WorkBalance.apply(network(5), new long[] {75, 0, 25}, new long[] {100, 0, 100})).containsExactly(85, 0, 15);
  }

  @Test
  void shouldKeepTheSharesIfTheWorkIsNearlyEvenOrIfOthersWouldNotFit() {
    assertThat(WorkBalance.apply(network(1.1), HALVES, ROOM)).isEqualTo(HALVES);
    assertThat(WorkBalance.apply(network(5), HALVES, new long[] {60, 100})).isEqualTo(HALVES);
  }
}

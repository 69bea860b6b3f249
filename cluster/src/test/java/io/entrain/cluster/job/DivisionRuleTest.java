package io.entrain.cluster.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class DivisionRuleTest {
  @Test
  void shouldLeaveASmallJobOnOneNode() {
    DivisionRule rule = new DivisionRule(0, 1);
    assertThat(DoubleStream.of(1, 4, 2, 0.5).mapToObj(rule::divides)).containsOnly(false);
    assertThat(new DivisionRule(0, 16).divides(60)).isFalse();
  }

  @Test
  void shouldDivideALongStepAndAllButTheShortestOnesAfterIt() {
    DivisionRule rule = new DivisionRule(0, 1);
    assertThat(DoubleStream.of(2, 6, 2, 0.1).mapToObj(rule::divides)).containsExactly(false, true, true, false);
  }

  @Test
  void shouldDivideShortStepsWhenTheyAddUp() {
    DivisionRule rule = new DivisionRule(0, 1);
    assertThat(DoubleStream.generate(() -> 4).limit(6).mapToObj(rule::divides)).containsExactly(false, false, false, false, true, true);
  }

  @Test
  void shouldFollowTheNumberOfNodesThatTheUserHasAskedFor() {
    assertThat(new DivisionRule(2, 1).divides(0.01)).isTrue();
    assertThat(new DivisionRule(1, 1).divides(1000)).isFalse();
  }
}

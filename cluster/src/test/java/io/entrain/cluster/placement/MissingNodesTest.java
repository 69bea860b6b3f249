package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.protocol.MissingNode;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MissingNodesTest {
  private static final Instant FIRST = Instant.parse("2026-11-25T13:00:00Z");
  private static final Instant LATER = FIRST.plusSeconds(20);

  private final MissingNodes nodes = new MissingNodes();

  @Test
  void shouldKeepTheTimeAtWhichALostNodeStoppedAnswering() {
    nodes.unreachable("n2", FIRST);
    assertThat(nodes.list(LATER)).containsExactly(new MissingNode("n2", "unreachable", FIRST));
    assertThat(nodes.wasDowned("n2")).isFalse();
    nodes.lost("n2", LATER);
    assertThat(nodes.list(LATER)).containsExactly(new MissingNode("n2", "lost", FIRST));
  }

  @Test
  void shouldRememberTheLossOfANodeThatHasReturnedWithoutListingIt() {
    nodes.lost("n2", FIRST);
    nodes.returned("n2");
    assertThat(nodes.list(LATER)).isEmpty();
    assertThat(nodes.wasDowned("n2")).isTrue();
  }

  @Test
  void shouldListANodeThatHasLeftAsStoppedUntilItReturns() {
    nodes.lost("n2", FIRST);
    nodes.stopped("n2", LATER);
    assertThat(nodes.list(LATER)).containsExactly(new MissingNode("n2", "stopped", LATER));
    assertThat(nodes.wasDowned("n2")).isFalse();
    nodes.returned("n2");
    assertThat(nodes.list(LATER)).isEmpty();
  }

  @Test
  void shouldNotDateTheLossOfANodeFromAnEarlierStop() {
    nodes.stopped("n2", FIRST);
    nodes.lost("n2", LATER);
    assertThat(nodes.list(LATER)).containsExactly(new MissingNode("n2", "lost", LATER));
  }

  @Test
  void shouldKeepTheLastTwentyStoppedNodesAndAllLostOnes() {
    nodes.lost("lost", FIRST);
    for (int job = 1; job <= 22; job++) {
      nodes.stopped("job" + job, FIRST.plusSeconds(job));
    }
    assertThat(nodes.list(LATER)).extracting(MissingNode::name).hasSize(21).contains("lost", "job3").doesNotContain("job1", "job2");
  }

  @Test
  void shouldListALostNodeForSevenDays() {
    nodes.lost("n2", FIRST);
    Instant end = FIRST.plus(Duration.ofDays(7));
    assertThat(nodes.list(end.minusSeconds(1))).hasSize(1);
    assertThat(nodes.list(end)).isEmpty();
  }
}

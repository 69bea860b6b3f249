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
  void shouldForgetANodeThatLeaves() {
    nodes.lost("n2", FIRST);
    nodes.left("n2");
    assertThat(nodes.list(LATER)).isEmpty();
    assertThat(nodes.wasDowned("n2")).isFalse();
  }

  @Test
  void shouldListALostNodeForSevenDays() {
    nodes.lost("n2", FIRST);
    Instant end = FIRST.plus(Duration.ofDays(7));
    assertThat(nodes.list(end.minusSeconds(1))).hasSize(1);
    assertThat(nodes.list(end)).isEmpty();
  }
}

package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SlowNodesTest {
  private final SlowNodes nodes = new SlowNodes();

  private void loops(int count, double seconds, Map<String, Double> waited) {
    for (int loop = 0; loop < count; loop++) {
      nodes.add(seconds, waited);
    }
  }

  @Test
  void shouldFindTheNodeForWhichTheOthersWait() {
    loops(SlowNodes.LOOPS, 4, Map.of("a", 0.5, "b", 0.5, "c", 3.5));
    assertThat(nodes.delays()).containsExactlyInAnyOrderEntriesOf(Map.of("a", 0.0, "b", 0.0, "c", 0.75));
    assertThat(SlowNodes.factor(0.75)).isEqualTo(4);
  }

  /** In small networks, all nodes wait for messages most of the time. */
  @Test
  void shouldNotCountTheTimeOfMessages() {
    loops(SlowNodes.LOOPS, 1, Map.of("a", 0.95, "b", 0.96, "c", 0.95));
    assertThat(nodes.delays().values()).allMatch(delay -> delay < 0.02);
  }

  @Test
  void shouldIgnoreSingleLongLoops() {
    loops(SlowNodes.LOOPS - 3, 1, Map.of("a", 0.1, "b", 0.1));
    loops(3, 20, Map.of("a", 0.1, "b", 19.0));
    assertThat(nodes.delays().get("b")).isZero();
  }

  @Test
  void shouldWaitForEnoughLoops() {
    loops(SlowNodes.LOOPS - 1, 1, Map.of("a", 0.0, "b", 0.9));
    assertThat(nodes.delays()).isEmpty();
  }
}

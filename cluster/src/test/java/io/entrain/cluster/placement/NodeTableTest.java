package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NodeTableTest {
  private final NodeTable nodes = new NodeTable("n1:1");

  /** Adds a node that is up. */
  private Member join(String name) {
    Member node = SimulatedDirectory.member(name);
    nodes.setUp(name + ":1", true);
    assertThat(nodes.describe(node)).isTrue();
    return node;
  }

  @Test
  void shouldUseOnlyItsOwnNodeBeforeItIsUp() {
    nodes.describe(SimulatedDirectory.member("n1"));
    nodes.describe(SimulatedDirectory.member("n2"));
    assertThat(nodes.available()).extracting(Member::name).containsExactly("n1");
    nodes.setUp("n2:1", true);
    assertThat(nodes.available()).hasSize(2);
  }

  @Test
  void shouldNotReportANodeTwice() {
    assertThat(nodes.describe(join("n2"))).isFalse();
  }

  @Test
  void shouldNotUseARestartedNodeUntilItIsUpAgain() {
    join("n2");
    nodes.setUp("n2:1", false);
    Member restarted = SimulatedDirectory.member("n2");
    nodes.describe(restarted);
    assertThat(nodes.available()).isEmpty();
    nodes.setUp("n2:1", true);
    assertThat(nodes.available()).containsExactly(restarted);
  }

  @Test
  void shouldForgetNodesWhoseManagersAreGone() {
    join("n2");
    Member staying = join("n3");
    Member unknown = SimulatedDirectory.member("n4");
    nodes.leaveOutAsSlow("n2", "too slow");
    assertThat(NodeTable.messages(nodes.leftOut())).containsExactly("n2 is left out: too slow");
    assertThat(nodes.register(List.of(staying.manager(), unknown.manager()))).containsExactly(unknown.manager());
    assertThat(nodes.leftOut()).isEmpty();
    assertThat(nodes.known()).containsExactly(staying);
  }

  @Test
  void shouldReplaceADrainedNodeByItsSuccessorWithTheSameName() {
    join("n2");
    nodes.drain("n2");
    assertThat(nodes.available()).isEmpty();
    Member successor = join("n2");
    assertThat(nodes.available()).containsExactly(successor);
  }
}

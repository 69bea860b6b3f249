package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.protocol.Capacity;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeProcess;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The managers are texts. */
class NodeTableTest {
  private final NodeTable<String> nodes = new NodeTable<>("host1:1");

  private static NodeFacts facts(String name, String address) {
    NodeProcess process = new NodeProcess(1, 1, List.of(), "", 1, Instant.EPOCH);
    return new NodeFacts(
        name, Capacity.ofThreads(1), 1,
        new NodeFacts.Membership(address, "", new NodeFacts.LinkAddress("", 0), List.of(NodeFacts.WORKER), process));
  }

  /** Adds a node that is up. */
  private void join(String name, String address, String manager) {
    nodes.up(address);
    assertThat(nodes.describe(facts(name, address), manager)).isTrue();
  }

  @Test
  void shouldCountItsOwnNodeAsUp() {
    assertThat(nodes.describe(facts("n1", "host1:1"), "m1")).isTrue();
    assertThat(nodes.available()).containsOnlyKeys("n1");
  }

  @Test
  void shouldNotUseANodeBeforeItIsUp() {
    assertThat(nodes.describe(facts("n2", "host2:1"), "m2")).isFalse();
    assertThat(nodes.available()).isEmpty();
    assertThat(nodes.up("host2:1")).isTrue();
    assertThat(nodes.available()).containsOnlyKeys("n2");
  }

  @Test
  void shouldNotReportANodeTwice() {
    join("n2", "host2:1", "m2");
    assertThat(nodes.up("host2:1")).isFalse();
    assertThat(nodes.describe(facts("n2", "host2:1"), "m2")).isFalse();
  }

  @Test
  void shouldNotUseARestartedNodeUntilItIsUpAgain() {
    join("n2", "host2:1", "m2");
    nodes.removed("host2:1");
    assertThat(nodes.describe(facts("n2", "host2:1"), "restarted")).isFalse();
    assertThat(nodes.available()).isEmpty();
    assertThat(nodes.up("host2:1")).isTrue();
    assertThat(nodes.get("n2").manager()).isEqualTo("restarted");
  }

  @Test
  void shouldForgetNodesWhoseManagersAreGone() {
    join("n2", "host2:1", "m2");
    join("n3", "host3:1", "m3");
    nodes.leaveOut("n2", "too slow");
    assertThat(nodes.problems(Map.of())).containsExactly("n2 is left out: too slow");
    assertThat(nodes.register(List.of("m3", "m4"))).containsExactly("m4");
    assertThat(nodes.problems(Map.of())).isEmpty();
    assertThat(nodes.available()).containsOnlyKeys("n3");
    assertThat(nodes.get("n2")).isNull();
  }

  @Test
  void shouldReplaceANodeByItsSuccessorWithTheSameName() {
    join("n2", "host2:1", "m2");
    nodes.drain("n2");
    join("n2", "host2:2", "successor");
    assertThat(nodes.available()).containsOnlyKeys("n2");
    assertThat(nodes.known()).extracting(NodeTable.Node::manager).containsExactly("successor");
  }

  @Test
  void shouldDismissADrainedNodeOnlyWhenItHoldsNoShards() {
    join("n2", "host2:1", "m2");
    nodes.drain("n2");
    assertThat(nodes.available()).isEmpty();
    assertThat(nodes.drained(Set.of("n2"))).isEmpty();
    assertThat(nodes.drained(Set.of())).containsExactly("m2");
  }
}

package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.placement.NodePlan.Need;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodePlanTest {
  /** A run of 100 neurons, of which so many fit on the nodes n1, n2 and so on. */
  private static Need need(String run, int nodes, int... fitting) {
    Map<String, Integer> room = new LinkedHashMap<>();
    for (int neurons : fitting) {
      room.put("n" + (room.size() + 1), neurons);
    }
    return new Need(run, nodes, 100, room, Integer.MAX_VALUE, false, Set.of(), "");
  }

  /** A run that fits on each of four nodes. */
  private static Need small(String run, int nodes) {
    return need(run, nodes, 100, 100, 100, 100);
  }

  private static NodePlan plan(Need... queue) {
    return NodePlan.EMPTY.next(List.of(queue));
  }

  @Test
  void shouldSpreadTheFreeNodesOverRunsWithoutAFixedSize() {
    NodePlan plan = plan(small("a", 0), small("b", 1), small("c", 0));
    assertThat(List.of("a", "b", "c")).extracting(run -> plan.nodesOf(run).size()).containsExactly(2, 1, 1);
  }

  @Test
  void shouldLetALaterRunUseNodesUntilAWideOneFits() {
    NodePlan plan = plan(small("a", 1), small("wide", 4), small("c", 1));
    assertThat(plan.placed()).containsExactly("a", "c");
    assertThat(plan.waits()).containsExactly(Map.entry("wide", new Wait("waits for 4 nodes, behind run a", true)));
    assertThat(plan.next(List.of(small("wide", 4), small("c", 1))).placed()).containsExactly("wide");
  }

  @Test
  void shouldTakeANodeFromARunThatCanShrinkAndMoveNoOther() {
    NodePlan before = plan(small("a", 0), small("b", 1));
    NodePlan after = before.next(List.of(small("urgent", 1), small("a", 0), small("b", 1)));
    assertThat(after.nodesOf("b")).isEqualTo(before.nodesOf("b"));
    assertThat(after.nodesOf("a")).hasSize(2).isSubsetOf(before.nodesOf("a"));
  }

  @Test
  void shouldTakeTheNodesOfTheLastRunForAnEarlierOne() {
    NodePlan before = plan(small("a", 2), small("b", 2));
    NodePlan after = before.next(List.of(small("urgent", 2), small("a", 2), small("b", 2)));
    assertThat(after.nodesOf("a")).isEqualTo(before.nodesOf("a"));
    assertThat(after.nodesOf("urgent")).isEqualTo(before.nodesOf("b"));
  }

  @Test
  void shouldNotShrinkARunBelowTheMemoryThatItNeeds() {
    NodePlan plan = plan(need("large", 0, 40, 40, 40, 40), small("b", 0), small("c", 0));
    assertThat(plan.nodesOf("large")).hasSize(3);
    assertThat(plan.placed()).containsExactly("large", "b");
  }

  @Test
  void shouldTryANetworkThatFitsNowhereOnAllNodes() {
    assertThat(plan(need("huge", 0, 10, 10), need("b", 0, 100, 100)).nodesOf("huge")).containsExactly("n1", "n2");
  }

  @Test
  void shouldLetARunOfAFixedSizeWaitForANodeOnWhichItFits() {
    NodePlan plan = plan(need("a", 1, 10, 100), need("b", 1, 10, 100));
    assertThat(plan.nodesOf("a")).containsExactly("n2");
    assertThat(plan.placed()).containsExactly("a");
  }

  @Test
  void shouldSayThatTheClusterIsTooSmall() {
    assertThat(plan(small("wide", 5)).waits().get("wide"))
        .isEqualTo(new Wait("waits for 5 nodes, but the cluster has 4 that it can use", false));
  }
}

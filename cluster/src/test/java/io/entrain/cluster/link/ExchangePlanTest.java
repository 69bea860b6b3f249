package io.entrain.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ExchangePlanTest {
  @Test
  void shouldGiveANodeTheSpikesOfEachOtherOneOnce() {
    for (int count = 1; count <= 70; count++) {
      List<Integer> nodes = nodes(count);
      int self = nodes.get(count / 3);
      assertThat(ExchangePlan.of(nodes, self).receipts().values().stream().flatMap(List::stream).sorted())
          .isEqualTo(nodes.stream().filter(node -> node != self).toList());
    }
  }

  @Test
  void shouldSendWhatThePeerExpects() {
    for (int count = 1; count <= 70; count++) {
      List<Integer> nodes = nodes(count);
      int self = nodes.get(count / 3);
      ExchangePlan.of(nodes, self)
          .sends()
          .forEach((peer, origins) -> assertThat(ExchangePlan.of(nodes, peer).receipts()).containsEntry(self, origins));
    }
  }

  @Test
  void shouldPassOnOnlyWhatIsMissingInTheLastRound() {
    assertThat(ExchangePlan.of(IntStream.range(0, 10).boxed().toList(), 7).sends()).containsExactly(
        Map.entry(6, List.of(7)), Map.entry(5, List.of(7, 8)), Map.entry(3, List.of(7, 8, 9, 0)), Map.entry(9, List.of(7, 8)));
  }

  /** Numbers with gaps. */
  private static List<Integer> nodes(int count) {
    return IntStream.range(0, count).mapToObj(node -> 3 * node + 1).toList();
  }
}

package io.entrain.cluster.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class ConnectionMonitorTest {
  /** The seconds of one minute in which the connections are replaced. The predicates say in which seconds the other node answers. */
  private static List<Integer> resets(int pauseSeconds, IntPredicate acknowledges, IntPredicate reachable) {
    ConnectionMonitor monitor = new ConnectionMonitor(Duration.ofSeconds(pauseSeconds));
    List<Integer> resets = new ArrayList<>();
    int acknowledged = 0;
    for (int second = 1; second <= 60; second++) {
      if (monitor.onHeartbeat(reachable.test(second))) {
        resets.add(second);
      }
      acknowledged = acknowledges.test(second) ? second : acknowledged;
      monitor.acknowledged(acknowledged);
    }
    return resets;
  }

  @Test
  void shouldKeepConnectionsThatAcknowledge() {
    assertThat(resets(6, _ -> true, _ -> true)).isEmpty();
  }

  @Test
  void shouldWaitForANodeThatIsBusyForSomeSeconds() {
    assertThat(resets(6, second -> second % 9 == 0, _ -> true)).isEmpty();
  }

  @Test
  void shouldReplaceConnectionsAfterEachTimeoutWithoutANewAcknowledgement() {
    assertThat(resets(6, second -> second <= 25, _ -> true)).containsExactly(35, 45, 55);
  }

  @Test
  void shouldWaitLongerOnANetworkWithLongerPauses() {
    assertThat(resets(30, second -> second <= 5, _ -> true)).containsExactly(39);
  }

  /** Seven seconds later, the cluster would remove both nodes. */
  @Test
  void shouldReplaceConnectionsSoonIfOnlyTheHeartbeatsOfTheClusterAreLost() {
    assertThat(resets(6, _ -> true, second -> second < 20 || second > 25)).containsExactly(21);
  }

  @Test
  void shouldReplaceConnectionsOnceIfBothAreDead() {
    assertThat(resets(6, second -> second <= 12 || second > 24, second -> second < 20 || second > 24)).containsExactly(21);
  }

  @Test
  void shouldNotBlameOthersAfterItsOwnSuspension() {
    assertThat(resets(6, _ -> true, second -> second % 20 != 0)).isEmpty();
  }
}

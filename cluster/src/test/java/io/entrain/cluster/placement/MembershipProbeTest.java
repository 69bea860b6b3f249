package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.placement.MembershipProbe.Decision;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.store.SharedDirectoryProbe.Reading;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MembershipProbeTest {
  private static final Reading FOUND = new Reading("probe", true, "", "");
  private static final Reading MISSING = new Reading("probe", false, "does not exist", "");

  private static final Reading READ_ONLY = new Reading("probe", true, "", "cannot write to /data: Read-only file system");

  private MembershipProbe probe;

  @BeforeEach
  void ask() {
    probe = new MembershipProbe("/data", "nonce", Duration.ZERO);
    probe.begin(Set.of("a", "b"));
  }

  private void answer(String node, Reading reading) {
    probe.described(node);
    probe.read(node, reading);
  }

  private Decision decide(boolean timedOut, int minNodes, String... available) {
    return probe
        .decide(
            Set.of(available), Set.of(), new PlacementSettings(minNodes, Duration.ZERO, Duration.ofDays(1), 0, Duration.ZERO),
            Duration.ofSeconds(1),
            timedOut);
  }

  @Test
  void shouldWaitForBothAnswersOfEveryNode() {
    answer("a", FOUND);
    probe.described("b");
    assertThat(decide(false, 1, "a", "b")).isEqualTo(new Decision.Pending());
    probe.read("b", FOUND);
    assertThat(decide(false, 1, "a", "b")).isEqualTo(new Decision.Granted(Set.of("a", "b"), Map.of()));
  }

  @Test
  void shouldIgnoreNodesThatWereNotAsked() {
    answer("a", FOUND);
    answer("c", FOUND);
    assertThat(decide(true, 1, "a", "b", "c")).isEqualTo(new Decision.Granted(Set.of("a"), Map.of()));
  }

  @Test
  void shouldForgetAnswersWhenItBeginsAgain() {
    answer("a", FOUND);
    answer("b", FOUND);
    probe.begin(Set.of("a", "b"));
    assertThat(decide(false, 1, "a", "b")).isEqualTo(new Decision.Pending());
  }

  @Test
  void shouldIgnoreNodesThatAreNoLongerAvailable() {
    answer("a", FOUND);
    answer("b", MISSING);
    assertThat(decide(false, 1, "a")).isEqualTo(new Decision.Granted(Set.of("a"), Map.of()));
  }

  @Test
  void shouldWaitForEnoughNodes() {
    answer("a", FOUND);
    assertThat(decide(true, 2, "a", "b")).isEqualTo(new Decision.Waiting("waiting for nodes: 1 available, at least 2 needed", true));
    assertThat(decide(true, 2, "a", "b")).isEqualTo(new Decision.Waiting("waiting for nodes: 1 available, at least 2 needed", false));
  }

  @Test
  void shouldWaitForNodesThatDoNotSeeTheDirectoryYet() {
    answer("a", FOUND);
    answer("b", MISSING);
    assertThat(decide(false, 1, "a", "b")).isEqualTo(new Decision.Waiting("these nodes do not see the data directory yet: [b]", true));
  }

  private Decision decideLate(String... excluded) {
    PlacementSettings impatient = new PlacementSettings(1, Duration.ZERO, Duration.ZERO, 0, Duration.ZERO);
    return probe.decide(Set.of("a", "b"), Set.of(excluded), impatient, Duration.ofSeconds(1), false);
  }

  @Test
  void shouldLeaveOutANodeThatNeverSeesTheDirectory() {
    answer("a", FOUND);
    answer("b", MISSING);
    assertThat(decideLate())
        .isEqualTo(new Decision.Granted(Set.of("a"), Map.of("b", "it does not see the shared directory: probe does not exist")));
  }

  @Test
  void shouldNotWaitAgainForANodeThatDidNotSeeTheDirectoryBefore() {
    answer("a", FOUND);
    answer("b", MISSING);
    PlacementSettings patient = new PlacementSettings(1, Duration.ZERO, Duration.ofDays(1), 0, Duration.ZERO);
    assertThat(probe.decide(Set.of("a", "b"), Set.of("b"), patient, Duration.ZERO, false)).isInstanceOf(Decision.Granted.class);
  }

  @Test
  void shouldLeaveOutANodeThatCannotWrite() {
    answer("a", FOUND);
    answer("b", READ_ONLY);
    assertThat(decide(false, 1, "a", "b"))
        .isEqualTo(new Decision.Granted(Set.of("a"), Map.of("b", "it cannot write to /data: Read-only file system")));
  }

  @Test
  void shouldFailTheRunIfNoNodeCanWrite() {
    answer("a", READ_ONLY);
    answer("b", READ_ONLY);
    assertThat(decide(false, 1, "a", "b")).isInstanceOfSatisfying(Decision.Refused.class, refused -> {
      assertThat(refused.failure().kind()).isEqualTo(FailureKind.STORAGE_REFUSED);
      assertThat(refused.failure().message()).contains("a is left out: it cannot write to /data", "b is left out");
    });
  }
}

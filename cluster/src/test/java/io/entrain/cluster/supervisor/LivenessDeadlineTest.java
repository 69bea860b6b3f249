package io.entrain.cluster.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LivenessDeadlineTest {
  private static final long SECOND = 1_000_000_000L;

  private final LivenessDeadline liveness = new LivenessDeadline();

  private static Optional<FileTime> heartbeat(long millis) {
    return Optional.of(FileTime.fromMillis(millis));
  }

  @Test
  void shouldExpireWhenHeartbeatsStop() {
    assertThat(liveness.hasExpired(heartbeat(1), 0)).isFalse();
    assertThat(liveness.hasExpired(heartbeat(1), 14 * SECOND)).isFalse();
    assertThat(liveness.hasExpired(heartbeat(1), 15 * SECOND)).isTrue();
  }

  @Test
  void shouldRestartWithEveryHeartbeat() {
    liveness.hasExpired(heartbeat(1), 0);
    assertThat(liveness.hasExpired(heartbeat(2), 20 * SECOND)).isFalse();
    assertThat(liveness.hasExpired(heartbeat(2), 34 * SECOND)).isFalse();
    assertThat(liveness.hasExpired(heartbeat(2), 35 * SECOND)).isTrue();
  }

  @Test
  void shouldNotExpireWhenHeartbeatsCannotBeRead() {
    liveness.hasExpired(Optional.empty(), 0);
    assertThat(liveness.hasExpired(Optional.empty(), 100 * SECOND)).isFalse();
  }
}

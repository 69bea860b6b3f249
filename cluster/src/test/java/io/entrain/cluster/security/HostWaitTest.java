package io.entrain.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import java.io.IOException;
import java.net.BindException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

class HostWaitTest {
  private final Queue<IOException> failures = new ArrayDeque<>(List.of(new UnknownHostException(), new BindException()));
  private final List<String> notices = new ArrayList<>();

  private void await(Duration timeout, boolean cancelled) {
    HostWait.Probe probe = _ -> {
      if (!failures.isEmpty()) {
        throw failures.remove();
      }
    };
    new HostWait(timeout, Duration.ZERO, probe).await(new BindPolicy.Listener("host", "n1"), notices::add, () -> cancelled);
  }

  @Test
  void shouldWaitWhileTheNameIsUnknownOrHasAnEarlierAddress() {
    await(Duration.ofHours(1), false);
    assertThat(failures).isEmpty();
    assertThat(notices).singleElement().asString().startsWith("host = n1: DNS does not know this name; the node waits for up to 3600 s");
  }

  @Test
  void shouldNameTheHostAfterTheTimeout() {
    assertThatThrownBy(() -> await(Duration.ZERO, false))
        .isInstanceOf(HostUnavailableException.class)
        .hasMessage("host = n1: DNS does not know this name; it must be a name or an address of this machine");
  }

  @Test
  void shouldStopWaitingOnRequest() {
    assertThatThrownBy(() -> await(Duration.ofHours(1), true)).isInstanceOf(CancellationException.class);
  }

  @Test
  void shouldNotWaitForLoopback() {
    new HostWait(Duration.ofHours(1)).await(new BindPolicy.Listener("host", "127.0.0.1"), notices::add, () -> true);
    assertThat(notices).isEmpty();
  }

  @Test
  void shouldTakeTheAddressOfAnotherMachineForAnInvalidSetting() {
    failures.remove();
    assertThatThrownBy(() -> await(Duration.ZERO, false)).isInstanceOf(ConfigException.class).hasMessageContaining("cannot listen");
  }
}

package io.entrain.cluster.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.AccessList.Level;
import org.junit.jupiter.api.Test;

class SessionsTest {
  private static final Caller ANNA = new Caller("anna", Level.READ, "");

  private long now;
  private final Sessions sessions = new Sessions(() -> now);

  @Test
  void shouldAcceptACodeOnce() {
    String code = sessions.code(ANNA);
    assertThat(sessions.redeem(code)).contains(ANNA);
    assertThat(sessions.redeem(code)).isEmpty();
  }

  @Test
  void shouldRefuseACodeAfterAMinute() {
    String code = sessions.code(ANNA);
    now += Sessions.CODE_LIFE.toNanos();
    assertThat(sessions.redeem(code)).isEmpty();
  }

  @Test
  void shouldEndASessionAfterItsTime() {
    String session = sessions.begin(ANNA);
    assertThat(sessions.redeem(session)).as("it is no code").isEmpty();
    now += Sessions.SESSION_LIFE.toNanos() - 1;
    assertThat(sessions.find(session)).contains(ANNA);
    now++;
    assertThat(sessions.find(session)).isEmpty();
  }
}

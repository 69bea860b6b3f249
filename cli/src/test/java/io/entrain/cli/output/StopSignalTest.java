package io.entrain.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import sun.misc.Signal;

@DisabledOnOs(OS.WINDOWS)
class StopSignalTest {
  private final StringWriter err = new StringWriter();
  private final Screen screen = new Screen(new PrintWriter(new StringWriter()), new PrintWriter(err), false);

  /** The signals that LSF sends. Without the handler, the second one would end this JVM. */
  @Test
  void shouldSaveEvenIfABatchSystemSendsSeveralSignals() {
    try (StopSignal stop = StopSignal.listen(screen)) {
      stop.received(new Signal("USR2"));
      stop.received(new Signal("INT"));
      stop.received(new Signal("TERM"));
      assertThat(stop.requested()).isTrue();
    }
    assertThat(err.toString().lines()).containsExactly(
        "entrain: stopping after this loop, with a checkpoint",
        "entrain: stopping after this loop, with a checkpoint; press Ctrl-C again to stop at once");
  }
}

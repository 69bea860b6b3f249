package io.entrain.cluster.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.placement.Wait;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunWaitsTest {
  private static final Wait TOO_FEW = new Wait("the cluster is too small", false);

  private final RunWaits waits = new RunWaits();

  @Test
  void shouldAnnounceAnOrdinaryWaitOnlyWhenItBegins() {
    assertThat(waits.update(Map.of("run", new Wait("behind two runs", true)))).containsOnlyKeys("run");
    assertThat(waits.update(Map.of("run", new Wait("behind one run", true)))).isEmpty();
    assertThat(waits.of("run")).isEqualTo("behind one run");
    waits.check();
    assertThat(waits.check()).isEmpty();
  }

  @Test
  void shouldAnnounceOnceThatSomebodyMustActIfTheWaitLasts() {
    assertThat(waits.update(Map.of("run", TOO_FEW, "briefly", TOO_FEW))).isEmpty();
    assertThat(waits.check()).isEmpty();
    waits.update(Map.of("run", TOO_FEW));
    assertThat(waits.check()).containsOnlyKeys("run");
    assertThat(waits.check()).isEmpty();
  }

  @Test
  void shouldShowTheReasonOfASupervisorUntilItIsWithdrawn() {
    waits.report("run", "the directory is locked");
    assertThat(waits.of("run")).isEqualTo("the directory is locked");
    waits.report("run", "");
    assertThat(waits.of("run")).isEmpty();
  }
}

package io.entrain.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.conversion.PilotRunRefinement.Pilot;
import java.util.Iterator;
import java.util.List;
import java.util.function.DoubleFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PilotRunRefinementTest {
  /** Each case lists what pilot runs leave unexplained with the strengths 1, 0.5, 0.25 and 0.125; no further run may be started. */
  @ParameterizedTest
  @CsvSource({"0.05, 1", "0.19 0.02, 0.5", "0.3 0.29, 1", "3 3.1 0.4 0.1, 0.125", "0.9 0.9 0.9 0.9, 1", "0.4 0.2 0.19, 0.5"})
  void shouldHalveTheCouplingsOnlyWhileThisHelps(String unexplained, double strength) {
    Iterator<String> runs = List.of(unexplained.split(" ")).iterator();
    DoubleFunction<Pilot> run = tried -> new Pilot(tried, List.of(), Double.parseDouble(runs.next()));
    assertThat(PilotRunRefinement.weaken(run.apply(1), run).strength()).isEqualTo(strength);
    assertThat(runs).isExhausted();
  }
}

package io.entrain.fit.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.rates.GivenRates;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class LongStepsTest {
  /** Returns the time step that is chosen for ten neurons. All fire at 5 Hz, except that one reaches the peak rate once. */
  private static double stepMs(float peakHz, double rowMs, String setting) {
    float[] table = new float[50 * 10];
    Arrays.fill(table, 5);
    table[123] = peakHz;
    GivenRates rates = new GivenRates(RateTable.ofStored(List.of(table), 10), rowMs);
    GivenSettings given = new GivenSettings("--set", List.of("seed = 2", setting));
    String parameters =
        LongSteps.addTo(RecordedNetwork.method(Inputs.TILED).parameters(NetworkRequest.of(rates)), rates, given, Path.of(""));
    return ConfigLoader.parse(parameters + String.join("\n", given.lines()), Path.of("")).experiment().time().dtMs();
  }

  @Test
  void shouldTakeLongStepsForOrdinaryRates() {
    assertThat(stepMs(80, 20, "refrac = 2 ms")).isEqualTo(0.5);
  }

  @Test
  void shouldKeepShortStepsForBursts() {
    assertThat(stepMs(300, 20, "refrac = 2 ms")).isEqualTo(0.1);
  }

  @Test
  void shouldKeepShortStepsIfADurationNeedsThem() {
    assertThat(stepMs(80, 20, "synaptic_delay = 0.2 ms")).isEqualTo(0.1);
    assertThat(stepMs(80, 33.3, "sig = 0.6")).isEqualTo(0.1);
  }

  @Test
  void shouldTakeTheStepThatIsGiven() {
    assertThat(stepMs(80, 20, "dt = 0.2 ms")).isEqualTo(0.2);
  }
}

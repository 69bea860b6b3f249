package io.entrain.fit;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.loading.GivenSettings;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.network.ParameterTexts;
import io.entrain.fit.rates.GivenRates;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortLeadInTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      TILED | 20 | tau_plas = 40 ms                    | 400
      TILED | 30 | tau_plas = 40 ms                    | 420
      TILED | 20 | tau_plas = 10 ms                    | 200
      TILED | 20 | tau_plas = 150 ms                   | 1000
      TILED | 20 | tau_plas = 40 ms, stim_off = 2 s   | 2000
      TILED | 20 | tau_plas = 40 ms, stim_off = 0.2 s | 200
      TILED | 20 | tau_plas = 40 ms, stim_on = 700 ms  | 1000
      TILED | 20 | tau_plas = 40 ms, K = 2             | 1000
      NONE  | 20 | tau_plas = 40 ms                    | 1000
      """)
  void shouldSimulateOnlyTheTimeToSettle(Inputs inputs, double rowMs, String settings, double expectedMs) {
    float[] table = new float[50 * 10];
    Arrays.fill(table, 5);
    GivenSettings given = new GivenSettings("--set", List.of(settings));
    String usual =
        RecordedNetwork.method(inputs).parameters(NetworkRequest.of(new GivenRates(RateTable.ofStored(List.of(table), 10), rowMs)));

    String parameters = ShortLeadIn.addTo(usual, given, Path.of(""), DesignOverrides.NONE);

    assertThat(ParameterTexts.parse(parameters, given, Path.of("")).orElseThrow().time().stimOffMs()).isEqualTo(expectedMs);
  }
}

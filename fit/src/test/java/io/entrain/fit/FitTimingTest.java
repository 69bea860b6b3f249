package io.entrain.fit;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.TimeConfig;
import io.entrain.config.loading.GivenSettings;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.method.FitSettings;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.network.ParameterTexts;
import io.entrain.fit.rates.GivenRates;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FitTimingTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      TILED  | 10 | sig = 0.65              | 5   | false
      TILED  | 11 | sig = 0.65              | 0.5 | true
      TILED  | 10 | synaptic_delay = 1 ms   | 1   | false
      TILED  | 10 | stimulus.args.sig = 0.1 | 5   | true
      NONE   | 10 | sig = 0.65              | 0.5 | true
      PULSES | 10 | sig = 0.65              | 0.5 | false
      """)
  void shouldGiveOnlyLargeTiledNetworksALongerDelay(Inputs inputs, int large, String settings, double delayMs, boolean storesStimulus) {
    float[] table = new float[50 * 10];
    Arrays.fill(table, 5);
    GivenRates rates = new GivenRates(RateTable.ofStored(List.of(table), 10), 20);
    GivenSettings given = new GivenSettings("--set", List.of(settings));
    String usual = RecordedNetwork.method(inputs).parameters(NetworkRequest.of(rates));

    String parameters = FitTiming.addTo(usual, rates, given, Path.of(""), FitSettings.parse("long_delay_neurons=" + large));

    TimeConfig time = ParameterTexts.parse(parameters, given, Path.of("")).orElseThrow().time();
    assertThat(time.synapticDelayMs()).isEqualTo(delayMs);
    assertThat(time.stimulusRows() > 0).isEqualTo(storesStimulus);
  }
}

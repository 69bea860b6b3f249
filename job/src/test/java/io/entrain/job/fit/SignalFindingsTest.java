package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.fit.method.FitMethod;
import io.entrain.fit.signals.SignalScore;
import io.entrain.fit.signals.SignalScore.Difference;
import io.entrain.result.Document;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignalFindingsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      1.05 | 0.09  | 0.01 | The network falls behind its GLM by 0.9600 | It beats the PSTH by 0.0900
      1.05 | 0.00  | 0.01 | The network falls behind its GLM by 1.0500 | Only the GLM beats the PSTH
      0.00 | -0.10 | 0.01 | The network falls behind its GLM by 0.1000 | The signals add nothing
      1.05 | 1.00  | 0.03 | With its signals, the network beats the PSTH | 1.0000
      1.05 | 1.20  | 0.01 | With its signals, the network beats the PSTH | 1.2000
      """)
  void shouldSayFirstIfTheNetworkIsBehindItsGlmByTwoPairedErrors(double glm, double network, double error, String first, String later) {
    SignalScore score = new SignalScore(
        60, 20, 0, glm, network, null, new Difference(glm, 0.02), new Difference(network, 0.02), new Difference(network - glm, error),
        List.of("flicker"), List.of(), List.of());

    assertThat(SignalFindings.answer(score)).startsWith(first).contains(later);
  }

  @ParameterizedTest
  @CsvSource({"0.5, 1", "0.01, 0"})
  void shouldNameALeadOnlyIfTheSignalsAddSomething(double gain, int notes) {
    Difference difference = new Difference(gain, 0.02);
    SignalScore score = new SignalScore(
        60, 20, 0, gain, gain, null, difference, difference, new Difference(0, 0.02), List.of("hand"), List.of("hand"), List.of());
    Document document = Document.of("", "");

    SignalFindings.addTo(document, score, FitMethod.named("tiled").withSignals().orElseThrow());

    assertThat(document.notes()).hasSize(notes);
  }
}

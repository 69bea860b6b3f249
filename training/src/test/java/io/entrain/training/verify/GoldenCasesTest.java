package io.entrain.training.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.engine.simulation.Backend;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the engine with the results of an independent program; {@link GoldenCasesIT} does so in other precisions and divisions. */
class GoldenCasesTest {
  static List<String> names() {
    return GoldenCases.names();
  }

  @ParameterizedTest
  @MethodSource("names")
  void shouldAgreeWithTheCaseInDoublePrecision(String name) {
    CaseReport report = CaseVerifier.verify(GoldenCases.file(name), new VerifyOptions(Precision.FLOAT64, 1, 2, Backend.processors()));
    assertThat(report.passed()).as("%s", report).isTrue();
  }
}

package io.entrain.training.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.engine.simulation.Backend;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the direct implementation of the equations with the results of an independent program. */
class TextbookSimulationTest {
  @ParameterizedTest
  @MethodSource("io.entrain.training.verify.GoldenCases#inDoublePrecision")
  void shouldAgreeWithTheCase(String name) {
    CaseReport report = new CaseVerifier(TextbookSimulation::new)
        .run(GoldenCases.file(name), new VerifyOptions(Precision.FLOAT64, 1, 1, Backend.processors()));
    assertThat(report.notes()).isEmpty();
    assertThat(report.passed()).isTrue();
    assertThat(report.largestDeviation()).isLessThan(1e-9);
  }
}

package io.entrain.training.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.engine.simulation.Backend;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the engine with the results of an independent program, in the ways that {@link GoldenCasesTest} leaves out. */
class GoldenCasesIT {
  static Stream<Arguments> runs() {
    return GoldenCases.names().stream()
        .flatMap(
            name -> Stream.of(
                Arguments.of(name, Precision.FLOAT32, 1, 1), Arguments.of(name, Precision.FLOAT32, 1, 2),
                Arguments.of(name, Precision.FLOAT64, 1, 1)));
  }

  @ParameterizedTest
  @MethodSource("runs")
  @CsvSource({
    "feedforward-lx, FLOAT32, 3, 1", "glif5, FLOAT64, 3, 1", "init-pass, FLOAT64, 3, 1", "small-compute, FLOAT32, 2, 2",
    "test-trial, FLOAT64, 2, 1"
  })
  void shouldAgreeWithTheCase(String name, Precision precision, int shards, int threads) {
    CaseReport report = CaseVerifier.verify(GoldenCases.file(name), new VerifyOptions(precision, shards, threads, Backend.processors()));
    assertThat(report.passed()).as("%s", report).isTrue();
    assertThat(report.name()).isEqualTo(name);
    assertThat(report.notes()).isEmpty();
  }
}

package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.training.verify.CaseReport;
import io.entrain.training.verify.CaseVerifier;
import io.entrain.training.verify.VerifyOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares a device with the results of an independent program. */
class GoldenCasesIT {
  private static final Path CASES = Path.of("../engine/src/test/resources/golden");

  static Stream<Arguments> cases() throws IOException {
    try (Stream<Path> files = Files.list(CASES)) {
      return files.filter(file -> file.toString().endsWith(".h5")).sorted().toList().stream()
          .flatMap(file -> Stream.of(Precision.values()).map(precision -> Arguments.of(file, precision)));
    }
  }

  @Test
  void shouldAgreeWithASmallCaseOfLearning() {
    shouldAgreeWithTheCase(CASES.resolve("learn-every-20.h5"), Precision.FLOAT32);
  }

  @ParameterizedTest
  @MethodSource("cases")
  @Tag("slow")
  void shouldAgreeWithTheCase(Path file, Precision precision) {
    CaseReport report = CaseVerifier.verify(file, new VerifyOptions(precision, 1, 1, new TestBackend()));
    assertThat(report.passed()).as("%s", report).isTrue();
  }
}

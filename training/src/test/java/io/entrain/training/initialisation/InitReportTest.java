package io.entrain.training.initialisation;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.training.LocalExperiment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warning about a silent network without static synapses. */
class InitReportTest {
  @TempDir
  Path directory;

  private InitReport init(double sig, double input) throws IOException {
    Files.writeString(
        directory.resolve("entrain.conf"),
        "seed = 1, Ncells = 64, K = 0, L = 2, train_duration = 2 s, sig = %s, X_bale = %s, X_bali = %2$s".formatted(sig, input));
    return LocalExperiment.open(directory).init(new InitOptions(1, null, 1), ProgressListener.NONE);
  }

  private static List<String> warnings(InitReport report) {
    return List.copyOf(report.problems().values());
  }

  @ParameterizedTest
  @CsvSource({"0, add noise (sig = 0.65)", "0.65, use a larger X_bale and X_bali"})
  void shouldAdviseNoiseOnlyIfThereIsNone(double sig, String remedy) throws IOException {
    assertThat(warnings(init(sig, -5))).singleElement().asString().endsWith(remedy);
  }

  @Test
  void shouldAcceptLowRatesThatComeFromNoise() throws IOException {
    InitReport report = init(0.65, -0.6);

    assertThat(report.excitatoryRateHz()).isLessThan(0.5);
    assertThat(warnings(report)).isEmpty();
  }
}

package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rates of 20 neurons in 40 rows, of which nothing else is known. */
@Tag("slow")
class InitialParametersIT {
  @TempDir
  Path temporary;

  private Path rates;
  private Path data;

  @BeforeEach
  void writeRates() {
    double[][] table = new double[40][20];
    for (int row = 0; row < 40; row++) {
      for (int neuron = 0; neuron < 20; neuron++) {
        table[row][neuron] = 5 + neuron % 4 + 4 * Math.sin(0.16 * row + neuron);
      }
    }
    rates = temporary.resolve("rates.h5");
    data = temporary.resolve("data");
    new Hdf5Writer(FileHeader.current("")).array("rates", table).write(rates);
  }

  private void assertRefused(String message, Object... options) {
    CommandRun run = CommandRun.of(options);
    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains(message);
  }

  @Test
  void shouldLearnRatesWithoutAnyOtherSetting() {
    CommandRun initialised = CommandRun.of("init", data, "--rates", rates, "--bin", "20ms");
    assertThat(initialised.err()).isEmpty();
    assertThat(initialised.out()).contains("entrain.conf for the recording");
    assertThat(CommandRun.of("init", data, "--rates", rates, "--bin", "20ms").out()).isEqualTo(initialised.out());
    assertThat(CommandRun.of("train", data, "-n", 60).code()).isZero();
    String tested = CommandRun.of("test", data, "-n", 20, "--format", "svg").out();
    assertThat(tested).containsPattern("explained variance of the targets: 0\\.[89]");
  }

  @Test
  void shouldSayWhyABinCannotBeUsed() {
    assertRefused("--bin: applies to firing rates, but --rates names no file", "init", data, "--bin", "20ms");
    assertRefused("--bin: must be above 0", "init", data, "--rates", rates, "--bin", "0ms");
    assertRefused(
        "--bin: cannot be combined with --neuron-map", "init", data, "--rates", rates, "--bin", "20ms", "--neuron-map", rates + ":/rates");
    assertThat(data).doesNotExist();
  }

  @Test
  void shouldPointToTheBinIfDefaultsDoNotFitTheRates() throws IOException {
    CommandRun initialised = CommandRun.of("init", data, "--rates", rates);
    assertThat(initialised.code()).isEqualTo(2);
    assertThat(initialised.out()).contains("with default parameters; --bin chooses them for the rates");
    assertThat(CommandRun.of("init", data, "--rates", rates, "--bin", "20ms").out()).contains("entrain.conf for the recording");
    Files.writeString(data.resolve("entrain.conf"), "# edited\n" + Files.readString(data.resolve("entrain.conf")));
    assertRefused("--bin: is 10 ms, but learn_every is 20 ms; delete " + data, "init", data, "--rates", rates, "--bin", "10ms");
  }
}

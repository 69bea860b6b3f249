package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.input.RicciardiTransfer;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.initialisation.InitReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the rates that {@link RicciardiTransfer} predicts with those of simulated neurons. */
class PredictedRatesTest {
  /** Half of the neurons should fire at 50 Hz and half at 150 Hz. With this time step, the rates are a few percent lower. */
  @ParameterizedTest
  @CsvSource({"voltage, 2", "voltage, 5", "current, 2", "current, 5"})
  void shouldPredictTheRatesOfSimulatedNeurons(String noise, double refractoryMs, @TempDir Path directory) throws IOException {
    RicciardiTransfer transfer = new RicciardiTransfer(0.3, 10, 1, 0, refractoryMs);
    Files.writeString(
        directory.resolve("entrain.conf"),
        "seed = 1, Ncells = 32, K = 0, L = 0, stim_on = 0, stim_off = 0, train_duration = 3 s, sig = 0.3, noise_model = %s, refrac = %s, "
            .formatted(noise, refractoryMs)
            + "X_bale = %s, X_bali = %s".formatted(transfer.meanInput(50), transfer.meanInput(150)));
    InitReport simulated = LocalExperiment.open(directory).init(new InitOptions(1, null, 1), ProgressListener.NONE);
    assertThat(simulated.excitatoryRateHz()).isCloseTo(50, withinPercentage(6));
    assertThat(simulated.inhibitoryRateHz()).isCloseTo(150, withinPercentage(6));
  }
}

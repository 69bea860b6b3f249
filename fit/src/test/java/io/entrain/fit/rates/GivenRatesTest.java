package io.entrain.fit.rates;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.TargetSource;
import io.entrain.recordings.TargetSource.Activity;
import io.entrain.recordings.TargetSource.Rows;
import io.entrain.recordings.TargetSource.Sigma;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GivenRatesTest {
  private static final int ROWS = 50;
  private static final int NEURONS = 30;

  @TempDir
  Path directory;

  /** Neurons have different mean rates, which change slowly. */
  private static double rate(int row, int neuron) {
    return 2 + neuron * 7 % 11 + Math.sin(2 * Math.PI * row / ROWS + neuron);
  }

  private TargetSource source(boolean timeFirst) {
    double[][] table = new double[timeFirst ? ROWS : NEURONS][timeFirst ? NEURONS : ROWS];
    for (int row = 0; row < ROWS; row++) {
      for (int neuron = 0; neuron < NEURONS; neuron++) {
        table[timeFirst ? row : neuron][timeFirst ? neuron : row] = rate(row, neuron);
      }
    }
    Path file = directory.resolve("rates.h5");
    new Hdf5Writer(FileHeader.current("")).array("rates", table).write(file);
    return new TargetSource(
        new Activity.Rates(new Sigma.Measured(), true), List.of(file, file), Optional.empty(), Optional.empty(), Optional.empty(),
        Optional.empty());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldFindTheTimeAxis(boolean timeFirst) {
    GivenRates rates = GivenRates.read(source(timeFirst), 20);
    assertThat(rates.tasks()).isEqualTo(2);
    assertThat(rates.rows()).isEqualTo(ROWS);
    assertThat(rates.neurons()).isEqualTo(NEURONS);
    assertThat(rates.table().hz(1, 7, 3)).isEqualTo((float) rate(7, 3));
  }

  @Test
  void shouldReadTheChosenRows() {
    TargetSource all = source(false);
    TargetSource some =
        new TargetSource(
            all.activity(), all.files(), all.dataset(), all.timeAxis(), Optional.of(new Rows(10, 29)), all.neuronMap());
    GivenRates rates = GivenRates.read(some, 20);
    assertThat(rates.rows()).isEqualTo(20);
    assertThat(rates.table().hz(0, 0, 3)).isEqualTo((float) rate(10, 3));
  }

  @Test
  void shouldGiveParametersForANetworkThatKnowsTheTimeAndTheTask() {
    String parameters = RecordedNetwork.method(Inputs.TILED).parameters(NetworkRequest.of(GivenRates.read(source(true), 20)));
    ExperimentConfig config = ConfigLoader.parse("seed = 1\n" + parameters, Path.of("")).experiment();
    assertThat(config.population().neurons()).isEqualTo(NEURONS);
    assertThat(config.time().trainDurationMs()).isEqualTo(1000);
    assertThat(config.time().learnEveryMs()).isEqualTo(20);
    assertThat(config.population().feedForward()).isPositive();
    assertThat(config.generators().feedForwardRates().numbers("window_start")).containsExactly(0, 0);
  }
}

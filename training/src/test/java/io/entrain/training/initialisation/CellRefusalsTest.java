package io.entrain.training.initialisation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.LocalExperiment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without static synapses, an initialisation simulates nothing, and must still refuse these cells. */
class CellRefusalsTest {
  @TempDir
  Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cell_model { state.v = z, step = \"dv/dt = (I - v)/(0.4 ms)\", threshold = \"v > 1\" } | of v in neuron 1 is 0.4 ms",
        "cell_model = glif1, C_mem = \"cells.h5:/x\" | (C_mem times R_mem) in neuron 2 is 0.4 ms",
        "cell_model = glif1, thresh = \"cells.h5:/x\", vre = 0.5 | neuron 2 is reset to vre = 0.5: must be below thresh = 0.4"
      })
  void shouldRefuseACellAtTheInitialisation(String cell, String message) throws IOException {
    new Hdf5Writer(FileHeader.current("")).doubles("x", new double[] {10, 0.4}).write(directory.resolve("cells.h5"));
    Files.writeString(directory.resolve("entrain.conf"), "seed = 1, Ncells = 2, K = 0, L = 0, dt = 0.5 ms, refrac = dt\n" + cell);
    assertThatThrownBy(() -> LocalExperiment.open(directory).init(new InitOptions(1, null, 1), ProgressListener.NONE))
        .isInstanceOf(ConfigException.class).hasMessageContaining(message);
  }
}

package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cell.GlifModel;
import io.entrain.cell.LifModel;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GlifCellFactoryTest {
  @TempDir
  Path directory;

  private GlifModel model(String text) {
    String network = "seed = 1, Ncells = 2, K = 0, L = 0, threshi = 0.8, tau_memi = 5 ms, vre = -0.1\n";
    return (GlifModel) ConstantsFactory.of(ConfigLoader.parse(network + text, directory).experiment(), PluginLoader.ofAnySource()).cell();
  }

  @Test
  void shouldHaveTheConstantsOfLeakyNeuronsByDefault() {
    GlifModel glif = model("cell_model = glif1");
    String text = "seed = 1, Ncells = 2, K = 0, L = 0, threshi = 0.8, tau_memi = 5 ms";
    LifModel lif = (LifModel) ConstantsFactory.of(ConfigLoader.parse(text, directory).experiment(), PluginLoader.ofAnySource()).cell();
    assertThat(glif.threshold()).containsExactly(lif.threshold());
    assertThat(glif.membrane().inverseCapacitance()).containsExactly(lif.membraneRate());
    assertThat(glif.membrane().inverseResistance()).containsOnly(1);
    assertThat(glif.reset().offset()).containsOnly(-0.1);
    assertThat(glif.reset().factor()).containsOnly(0);
  }

  @Test
  void shouldResetRelativeToTheRestingPotentialIfThereAreResetRules() {
    GlifModel.Reset reset = model("cell_model = glif2, E_l = 0.25, delta_v = 0.5, f_v = [0.1, 0.2]").reset();
    assertThat(reset.offset()).containsOnly(-0.25);
    assertThat(reset.factor()).containsExactly(0.1, 0.2);
    assertThat(reset.initial()).containsOnly(0.25);
  }

  @Test
  void shouldRefuseACapacitanceOfZeroInAFile() {
    new Hdf5Writer(FileHeader.current("")).doubles("c", new double[] {10, 0}).write(directory.resolve("cells.h5"));
    assertThatThrownBy(() -> model("cell_model = glif1, C_mem = \"cells.h5:/c\""))
        .isInstanceOf(ConfigException.class)
        .hasMessage("C_mem of neuron 2 = 0.0: must be positive");
  }
}

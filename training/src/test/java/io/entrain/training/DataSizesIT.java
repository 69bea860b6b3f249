package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class DataSizesIT {
  @TempDir
  Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PCompute = fast", "PCompute = rows", "LX = 3", "FloatPrecision = float64", "PPrecision = float64",
        "PPrecision = int16, PScale = 8192",
        "PPrecision = int32, PScale = 1e6",
        "PCompute = small", "plastic_wiring { plugin = io.entrain.network.SharedPlasticWiring, args.group = 4 }",
        "plastic_wiring { sign = dale, plugin = io.entrain.network.SharedPlasticWiring, args.group = 16 }"
      })
  void shouldAgreeWithATrainedNetwork(String more) throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory, "Ncells = 512, L = 40, K = 20\n" + more).init();
    ExperimentDirectory opened = ExperimentDirectory.local(directory, ConfigLoader.load(directory));
    Experiment read = Experiment.read(opened);
    DataSizes sizes = DataSizes.of(NetworkSize.of(read.config(), read.model().plasticSynapses()), 1);
    assertThat(NetworkTrainer.whole(Backend.processors(), read, 1).learnedBytes())
        .isCloseTo(sizes.memory().checkpointCopy(), withinPercentage(10));
    assertThat(bytes("w0Index.h5", "w0Weights.h5", "wpIndexIn.h5", "wpWeightIn.h5", "X_stim.h5", "utarg.h5"))
        .isCloseTo(sizes.disk().initialisation(), withinPercentage(10));
    experiment.train(1, null, 1);
    assertThat(bytes("P-ckpt1.h5", "wpWeightIn-ckpt1.h5")).isCloseTo(sizes.disk().checkpoint(), withinPercentage(10));
  }

  private long bytes(String... names) throws IOException {
    long sum = 0;
    for (String name : names) {
      sum += Files.size(directory.resolve(name));
    }
    return sum;
  }
}

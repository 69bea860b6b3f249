package io.entrain.gpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.entrain.config.RollingWindow;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.CorrelationMeter;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkMemory;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.kernel.SharedDevice;
import io.entrain.gpu.ptx.PtxDriver;
import io.entrain.network.NeuronRange;
import io.entrain.training.SmallExperiment;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.RandomTrialInputs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the planned memory with the memory that training allocates. */
class MemoryPlanIT {
  private static final long MEMORY = 1L << 26;
  private static final String PARAMETERS =
      "Ncells = 256, L = 12, K = 20, dt = 1 ms, refrac = 1 ms, stim_on = 10 ms, stim_off = 20 ms, "
          + "train_duration = 30 ms, u0_skip_time = 0\n";

  @TempDir
  Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "", "FloatPrecision = float64", "PPrecision = float64", "PPrecision = int16, PScale = 8192", "PCompute = small, PHistory = 20 ms",
        "cell_model = glif5, synaptic_delay = 3 ms, LX = 3", "PCompute = rows",
        "plastic_wiring { plugin = io.entrain.network.SharedPlasticWiring, args.group = 8 }",
        "plastic_wiring { plugin = io.entrain.network.SharedPlasticWiring, args.group = 256 }, L = 60", "plastic_wiring.sign = dale",
        "cell_model { state { v = z, w = 0 }, step = \"dv/dt = (I - v - w)/(10 ms)\", threshold = \"v > 1\", reset = \"v = 0; w += 0.1\" }"
      })
  void shouldAgreeWithWhatIsAllocated(String more) throws IOException {
    new SmallExperiment(directory, PARAMETERS + more).init();
    Experiment experiment = Experiment.read(ExperimentDirectory.local(directory, ConfigLoader.load(directory)));
    NetworkModel model = experiment.model();
    PtxDriver driver = new PtxDriver(1, MEMORY);
    GpuBackend backend = new GpuBackend(
        List.of(new SharedDevice("GPU 0", () -> driver, Device.ptx(), Duration.ofMinutes(1))), List.of(driver.facts()),
        Optional.empty());
    NetworkMemory plan =
        backend.deviceMemory(NetworkSize.of(experiment.config(), model.plasticSynapses()), 1).orElseThrow();

    LocalNetworkPart part =
        LocalNetworkPart.forTraining(backend, model, List.of(new NeuronRange(0, model.neurons())), null);
    var tables = experiment.tasks().getFirst();
    CorrelationMeter meter =
        new CorrelationMeter(
            RollingWindow.of(model.time()), model.learning().correlatedCurrent(), tables.targets(), model.neurons());
    part.run(TrialKind.TRAINING, new RandomTrialInputs(experiment.config(), model.constants(), "training", 1, tables), meter);
    readAll(part.learned());
    long used = MEMORY - driver.freeBytes();
    assertThat(used).isCloseTo(plan.total(), withinPercentage(3));

    var copy = part.learned().allocateCopy();
    part.learned().copyTo(copy);
    readAll(copy);
    assertThat(MEMORY - driver.freeBytes() - used).isCloseTo(plan.checkpointCopy(), withinPercentage(3));
  }

  /** Reads all rows, as for a checkpoint. */
  private static void readAll(LearnedState state) {
    for (int neuron = 0; neuron < state.neurons(); neuron++) {
      state.weights().copy(neuron, RealArray.allocate(state.weights().precision(), state.inDegree(neuron)), 0);
      state.gainState().copy(neuron, RealArray.allocate(state.gainState().precision(), state.gainState().length(neuron)), 0);
      state.bounds().copy(neuron, RealArray.allocate(state.bounds().precision(), state.bounds().length(neuron)), 0);
    }
  }
}

package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.RollingWindow;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.CorrelationMeter;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.ptx.PtxDriver;
import io.entrain.gpu.ptx.Work;
import io.entrain.network.NeuronRange;
import io.entrain.training.BackendSpeed;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps the work of the kernels for a small network from growing unnoticed. The limits are some percent above what they need. */
class KernelWorkTest {
  private static final String PARAMETERS =
      "seed = 1, Ncells = 512, K = 51, L = 12, stim_on = 5 ms, stim_off = 10 ms, train_duration = 30 ms, u0_skip_time = 0";

  private static final int NEURONS_PER_BLOCK = 64;

  private static Map<String, Work> work;
  private static int copies;

  @BeforeAll
  static void trainTwoLoops() {
    Experiment experiment =
        BackendSpeed.generate(ConfigLoader.parse(PARAMETERS, Path.of("")).experiment(), PluginLoader.ofAnySource(), 1);
    PtxDriver driver = new PtxDriver(1);
    LocalNetworkPart part =
        LocalNetworkPart.forTraining(
            new TestBackend(NEURONS_PER_BLOCK, TestBackend.device(0, driver, Device.ptx())), experiment.model(),
            List.of(new NeuronRange(0, experiment.model().neurons())), null);
    train(part, experiment, 1);
    int before = driver.copies();
    train(part, experiment, 2);
    copies = driver.copies() - before;
    work = driver.work();
  }

  private static void train(LocalNetworkPart part, Experiment experiment, int loop) {
    ExperimentConfig config = experiment.config();
    TaskTables tables = experiment.tasks().getFirst();
    CorrelationMeter meter =
        new CorrelationMeter(
            RollingWindow.of(config.time()), config.dynamics().learning().correlatedCurrent(), tables.targets(),
            config.population().neurons());
    part.run(TrialKind.TRAINING, new RandomTrialInputs(config, experiment.model().constants(), "training", loop, tables), meter);
  }

  @ParameterizedTest
  @CsvSource({
    "steps_lif_f32, 4200000, 660000, 200000", "gain_f32, 370000, 240000, 70000", "weights_f32, 83000, 66000, 10000",
    "traces_f32, 195000, 15500, 700"
  })
  void shouldNotNeedMoreThanNow(String kernel, long instructions, long loads, long stores) {
    Work now = work.get(kernel);
    assertThat(now.instructions()).as("%s", now).isLessThan(instructions);
    assertThat(now.loads()).isLessThan(loads);
    assertThat(now.stores()).isLessThan(stores);
  }

  /** The potentials at the beginning; at the end spike counts, correlations, and whether the weights are finite. */
  @Test
  void shouldWaitForTheHostAtTheEndsOfALoopOnly() {
    assertThat(copies).isEqualTo(4);
  }
}

package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.gpu.InterpretedGpus;
import io.entrain.network.NeuronRange;
import io.entrain.training.BackendSpeed;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Small networks, whose steps run in one block with the state in its shared memory. The interpreter also looks for races. */
class OneBlockIT {
  private static final String SHORT =
      "seed = 1, dt = 1 ms, refrac = 1 ms, stim_on = 1 ms, stim_off = 4 ms, train_duration = 12 ms, learn_every = 4 ms, u0_skip_time = 0\n";

  /** The spike counts and the digest of the weights after two loops. */
  private static List<Object> train(Backend backend, Experiment experiment) {
    NetworkModel model = experiment.model();
    LocalNetworkPart part = LocalNetworkPart.forTraining(backend, model, List.of(new NeuronRange(0, model.neurons())), null);
    List<Object> results = new ArrayList<>();
    for (int loop = 1; loop <= 2; loop++) {
      TrialInputs inputs = new RandomTrialInputs(experiment.config(), model.constants(), "training", loop, experiment.tasks().getFirst());
      results.add(Arrays.toString(part.run(TrialKind.TRAINING, inputs, TrialObserver.NONE)));
    }
    results.add(part.weightDigest(0));
    return results;
  }

  /**
   * In order: threads with two neurons; lists of synapses that several warps share, and more spikes than fit a pass; charge that is on its
   * way when a launch ends; and a delay for which the shared memory is too small.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"Ncells = 1100, K = 2, L = 1, LX = 2, wpX = 3 | steps_lif_alone_f32",
        "Ncells = 530, K = 100, L = 2, tau_bali = 5 ms, FloatPrecision = float64 | steps_lif_alone_f64",
        "Ncells = 70, K = 20, L = 3, cell_model = glif5, synaptic_delay = 3 ms, sig = 0.3, noise_model = current | steps_glif_alone_f32",
        "Ncells = 500, K = 2, L = 1, FloatPrecision = float64, synaptic_delay = 19 ms, train_duration = 20 ms | steps_lif_f64"})
  void shouldTrainWithTheBitsOfProcessors(String parameters, String kernel) {
    Experiment experiment =
        BackendSpeed.generate(ConfigLoader.parse(SHORT + parameters, Path.of("")).experiment(), PluginLoader.ofAnySource(), 1);
    InterpretedGpus gpus = new InterpretedGpus(1 << 26);
    assertThat(train(gpus.backend(), experiment)).isEqualTo(train(Backend.processors(), experiment));
    assertThat(gpus.driver(0).work().keySet()).filteredOn(name -> name.startsWith("steps")).containsExactly(kernel);
  }
}

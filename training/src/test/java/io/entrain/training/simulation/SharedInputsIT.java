package io.entrain.training.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.learning.Sharing;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.PartitionFactory;
import io.entrain.engine.simulation.ProcessorBackend;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.WeightDigest;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import io.entrain.training.experiment.ConstantsFactory;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentGenerator;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.experiment.SharedInputs;
import io.entrain.training.initialisation.InitialPass;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares networks in which neurons with the same inputs share one P with the same networks in which every neuron has its own. */
@Tag("slow")
class SharedInputsIT {
  private static final int NEURONS = 260;
  private static final int EXCITATORY = 140;
  private static final int TASKS = 2;
  private static final String PARAMETERS =
      """
      seed = 3, dt = 0.1 ms, Ncells = 260, Ne = 140, K = 10, sig = 0.5, penlambda = 0.5
      stim_on = 5 ms, stim_off = 10 ms, train_duration = 30 ms, learn_every = 5 ms, u0_skip_time = 5 ms
      """;

  /** Every neuron has its own P. */
  private static final Backend SEPARATE = new Backend() {
    @Override
    public String name() {
      return "separate";
    }

    @Override
    public String description() {
      return name();
    }

    @Override
    public Optional<String> unavailable() {
      return Optional.empty();
    }

    @Override
    public PartitionFactory partitions(NetworkModel model) {
      return ProcessorBackend.partitions(model, Sharing.NONE);
    }
  };

  /** A network with given plastic synapses. */
  private record Network(Experiment experiment, NetworkModel model) {
    static Network of(String more, Wiring wiring) {
      ExperimentConfig config = ConfigLoader.parse(PARAMETERS + more, Path.of("")).experiment();
      PluginLoader plugins = PluginLoader.ofAnySource();
      NeuronConstants constants = ConstantsFactory.of(config, plugins);
      ExperimentGenerator generator = new ExperimentGenerator(config, new NeuronRange(0, NEURONS), plugins, ProgressListener.NONE);
      SynapseTable fixed = generator.staticSynapses();
      Experiment experiment =
          Experiment.generated(
              config, constants, generator, fixed, InitialPass.run(config, constants, fixed, 1), TASKS, plugins);
      return new Network(experiment, experiment.model()).with(wiring);
    }

    Network with(Wiring wiring) {
      NetworkModel m = experiment.model();
      SynapseTable plastic = wiring.draw(m);
      return new Network(
          experiment, new NetworkModel(m.time(), m.constants(), m.numerics(), m.learning(), m.staticSynapses(), plastic, m.population()));
    }

    LocalNetworkPart separate() {
      return LocalNetworkPart.forTraining(SEPARATE, model, List.of(new NeuronRange(0, NEURONS)), null);
    }

    LocalNetworkPart shared(int partitions) {
      return OnProcessors.forTraining(model, partitions);
    }

    /** Trains for one loop and returns digests of the weights and of some P. */
    List<Long> train(LocalNetworkPart part, int loop) {
      RandomTrialInputs inputs =
          new RandomTrialInputs(experiment.config(), model.constants(), "training", loop, experiment.tasks().get(loop % TASKS));
      part.run(TrialKind.TRAINING, inputs, TrialObserver.NONE);
      long memory = 0;
      for (int neuron = 0; neuron < NEURONS; neuron += 7) {
        RealArray row = RealArray.allocate(part.learned().gainState().precision(), part.learned().gainState().length(neuron));
        part.learned().gainState().copy(neuron, row, 0);
        memory = 31 * memory + Arrays.hashCode(IntStream.range(0, row.length()).mapToDouble(row::get).toArray());
      }
      return List.of(WeightDigest.of(part.learned()), memory);
    }
  }

  /**
   * Random lists of inputs.
   *
   * @param inputs number of inputs from the network
   * @param group number of neurons with the same list
   * @param mixed whether lists have different lengths, and some neurons have their own list or none
   */
  private record Wiring(int inputs, int group, boolean mixed) {
    SynapseTable draw(NetworkModel model) {
      Random random = new Random(1000L * inputs + group);
      List<Integer> order = new ArrayList<>(IntStream.range(0, NEURONS).boxed().toList());
      Collections.shuffle(order, random);
      Map<Integer, int[]> lists = new HashMap<>();
      int[][] partners = new int[NEURONS][];
      for (int i = 0; i < NEURONS; i++) {
        int list = mixed && i % 5 == 0 ? NEURONS + i : i / group;
        int length = mixed ? Math.max(1, inputs - list % 3) : inputs;
        int[] drawn = lists.computeIfAbsent(list, _ -> draw(length, model.feedForward(), random));
        partners[order.get(i)] = mixed && i % 7 == 3 ? new int[0] : drawn;
      }
      int[] offsets = new int[NEURONS + 1];
      Arrays.setAll(offsets, i -> i == 0 ? 0 : partners[i - 1].length);
      Arrays.parallelPrefix(offsets, Integer::sum);
      int[] all = Arrays.stream(partners).flatMapToInt(Arrays::stream).toArray();
      double[] weights = Arrays.stream(all).mapToDouble(source -> weight(source, random)).toArray();
      return new SynapseTable(
          new NeuronRange(0, NEURONS), offsets, all, RealArray.copyOf(model.numerics().state(), weights, weights.length));
    }

    /** Feed-forward neurons, then different neurons of the network in ascending order. */
    private static int[] draw(int length, int feedForward, Random random) {
      IntStream network = random.ints(0, NEURONS).distinct().limit(length).sorted();
      return IntStream.concat(IntStream.range(NEURONS, NEURONS + feedForward), network).toArray();
    }

    /** Signs follow the population, as P depends on them; those from feed-forward neurons do not matter. */
    private double weight(int source, Random random) {
      double size = random.nextDouble(0.5, 1.5) / Math.sqrt(inputs);
      return source < EXCITATORY || source >= NEURONS && random.nextBoolean() ? size : -size;
    }
  }

  private static long neuronsWithoutOwnMemory(LocalNetworkPart part) {
    return IntStream.range(0, NEURONS).filter(neuron -> part.learned().gainState().firstEqual(neuron) != neuron).count();
  }

  @Test
  void shouldSayHowManyCovariancesAreStored() {
    Network any = Network.of("", new Wiring(16, NEURONS, false));
    assertThat(covariances(any)).startsWith("neurons share inputs: 1 covariance P is stored for 260 neurons, ");
    assertThat(covariances(any.with(new Wiring(16, 130, false))))
        .startsWith("neurons share inputs: 2 covariances P are stored for 260 neurons, ");
  }

  private static String covariances(Network network) {
    return SharedInputs.of(network.experiment().config(), network.model().plasticSynapses()).orElseThrow().covariances();
  }

  @ParameterizedTest
  @ValueSource(strings = {"FloatPrecision = float32", "FloatPrecision = float64, PPrecision = float64"})
  void shouldGiveTheBitsOfSeparateCovariances(String precision) {
    Network any = Network.of(precision, new Wiring(1, 1, false));
    for (int inputs : new int[] {1, 2, 16, 58, 116, 128, 207}) {
      for (int group : new int[] {1, 2, 3, 16, 17, 64}) {
        Network network = any.with(new Wiring(inputs, group, false));
        List<Long> expected = network.train(network.separate(), 0);
        for (int partitions = 1; partitions <= 3; partitions++) {
          assertThat(network.train(network.shared(partitions), 0))
              .as("%d inputs, groups of %d, %d partitions", inputs, group, partitions)
              .isEqualTo(expected);
        }
      }
    }
  }

  @Test
  void shouldGiveTheBitsOfSeparateCovariancesWithFeedForwardNeurons() {
    Network any = Network.of("LX = 200, wpX = 1", new Wiring(1, 1, false));
    for (int group : new int[] {3, 64}) {
      Network network = any.with(new Wiring(200, group, false));
      assertThat(network.train(network.shared(2), 0)).as("groups of %d", group).isEqualTo(network.train(network.separate(), 0));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "", "penmu = 0", "LX = 5, wpX = 1", "tau_plas = { distribution = uniform, min = 50 ms, max = 200 ms }", "PPrecision = float64",
        "PPrecision = float16", "PPrecision = int16, PScale = 8192", "PCompute = small, penmu = 0", "PCompute = small, penmu = 0.01",
        "PCompute = small, penmu = 0, LX = 3, wpX = 1", "plastic_wiring.sign = dale", "LX = 3, wpX = 1, weight_bound = 0.2 ms",
        "plastic_wiring.sign = dale, PPrecision = int16, PScale = 8192, sweep_parts = 1"
      })
  void shouldGiveTheBitsOfSeparateCovariancesIfOnlySomeNeuronsShareInputs(String more) {
    for (int group : new int[] {3, 17}) {
      Network network = Network.of(more, new Wiring(20, group, true));
      LocalNetworkPart separate = network.separate();
      LocalNetworkPart shared = network.shared(2);
      for (int loop = 0; loop < TASKS + 1; loop++) {
        assertThat(network.train(shared, loop)).as("groups of %d, loop %d", group, loop).isEqualTo(network.train(separate, loop));
      }
    }
  }

  @Test
  void shouldStoreOneCovarianceForNeuronsWithTheSameInputs() {
    Network network = Network.of("", new Wiring(20, 13, false));
    assertThat(neuronsWithoutOwnMemory(network.shared(1))).isEqualTo(NEURONS - NEURONS / 13);
    assertThat(neuronsWithoutOwnMemory(network.separate())).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "PCompute = small, penmu = 0", "plastic_wiring.sign = dale, sweep_parts = 5"})
  void shouldContinueWithAnotherDivisionOfTheNetwork(String more) {
    Network network = Network.of(more, new Wiring(30, 16, true));
    LocalNetworkPart whole = network.shared(1);
    LocalNetworkPart first = network.shared(2);
    assertThat(network.train(first, 0)).isEqualTo(network.train(whole, 0));
    LocalNetworkPart second = network.shared(3);
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      RealArray weights = RealArray.allocate(first.learned().weights().precision(), first.learned().inDegree(neuron));
      first.learned().weights().copy(neuron, weights, 0);
      second.learned().weights().set(neuron, weights, 0, weights.length());
      RealArray memory = RealArray.allocate(first.learned().gainState().precision(), first.learned().gainState().length(neuron));
      first.learned().gainState().copy(neuron, memory, 0);
      second.learned().gainState().set(neuron, memory, 0, memory.length());
      RealArray bounds = RealArray.allocate(first.learned().weights().precision(), first.learned().bounds().length(neuron));
      first.learned().bounds().copy(neuron, bounds, 0);
      second.learned().bounds().set(neuron, bounds, 0, bounds.length());
    }
    assertThat(network.train(second, 1)).isEqualTo(network.train(whole, 1));
  }
}

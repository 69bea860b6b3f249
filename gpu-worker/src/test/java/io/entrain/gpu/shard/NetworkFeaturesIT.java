package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cell.LifModel;
import io.entrain.config.NoiseModel;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import io.entrain.training.simulation.OnProcessors;
import io.entrain.training.verify.ChangedInputs;
import io.entrain.training.verify.RandomNetwork;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Trains networks with one feature each on a device, and compares all bits with those of processors. */
@Tag("slow")
class NetworkFeaturesIT {
  /** 43 leaky integrate-and-fire neurons in single precision, with two tasks. */
  private static final int SEED = 8;

  private static RandomNetwork network(String parameters) {
    return new RandomNetwork(SEED, parameters);
  }

  /** Trains on processors and on a device. Returns the numbers of spikes in the last trial, which are the same. */
  private static int[] train(NetworkModel model, TrialInputs... trials) {
    LocalNetworkPart processors = OnProcessors.forTraining(model, 1);
    LocalNetworkPart device =
        LocalNetworkPart.forTraining(new TestBackend(), model, List.of(new NeuronRange(0, model.neurons())), null);
    List<Double> before = DevicePartitionIT.learned(processors.learned());
    int[] spikes = {};
    for (TrialInputs inputs : trials) {
      spikes = processors.run(TrialKind.TRAINING, inputs, TrialObserver.NONE);
      assertThat(device.run(TrialKind.TRAINING, inputs, TrialObserver.NONE)).isEqualTo(spikes);
    }
    assertThat(DevicePartitionIT.learned(device.learned())).isEqualTo(DevicePartitionIT.learned(processors.learned())).isNotEqualTo(before);
    return spikes;
  }

  @Test
  void shouldDelaySpikesByThreeSteps() {
    RandomNetwork network = network("synaptic_delay = 0.3 ms");
    assertThat(network.model().time().delaySteps()).isEqualTo(3);
    train(network.model(), network.inputs(0));
  }

  @ParameterizedTest
  @EnumSource(NoiseModel.class)
  void shouldAddNoiseToPotentialsOrCurrents(NoiseModel noise) {
    RandomNetwork network = network("noise_model = " + (noise == NoiseModel.VOLTAGE ? "voltage" : "current"));
    assertThat(network.model().constants().noise()).hasValueSatisfying(used -> assertThat(used.model()).isEqualTo(noise));
    train(network.model(), network.inputs(0));
  }

  /** To keep weights within bounds, columns of P are read, by different code for each number format of P. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "plastic_wiring.sign = dale, PPrecision = float32, PScale = 1",
        "weight_bound = 0.5 ms, PPrecision = float64, PScale = 1, sweep_parts = 1",
        "plastic_wiring.sign = dale, PPrecision = float16, PScale = 1", "plastic_wiring.sign = dale, PPrecision = int16, PScale = 16384",
        "plastic_wiring.sign = dale, PPrecision = int32, PScale = 1e6, sweep_parts = 1",
        "plastic_wiring.sign = dale, PCompute = rows, PPrecision = float32, PScale = 1, learn_every = 2.5 ms, sweep_parts = 2"
      })
  void shouldKeepWeightsWithinBounds(String bounds) {
    RandomNetwork network = network("PCompute = fast, LX = 2, " + bounds);
    assertThat(network.model().learning().bounds().exist()).isTrue();
    train(network.model(), network.inputs(0), network.inputs(1));
  }

  @Test
  void shouldTrainWithoutStaticSynapses() {
    RandomNetwork network = network("K = 0");
    assertThat(network.model().staticSynapses()).isNull();
    train(network.model(), network.inputs(0));
  }

  /** Some neurons have no plastic inputs, and do not learn. */
  @Test
  void shouldTrainNeuronsWithDifferentConstantsAndNumbersOfInputs() {
    RandomNetwork network = network("");
    SynapseTable plastic = network.model().plasticSynapses();
    assertThat(IntStream.range(0, network.model().neurons()).map(neuron -> plastic.end(neuron) - plastic.begin(neuron)).distinct())
        .contains(0).hasSizeGreaterThan(10);
    assertThat(Arrays.stream(network.model().constants().synapses().tauPlasMs()).distinct()).hasSize(network.model().neurons());
    train(network.model(), network.inputs(0));
  }

  @Test
  void shouldTrainTwoTasks() {
    RandomNetwork network = network("");
    assertThat(network.inputs(0).targets().rows()[0].get(0)).isNotEqualTo(network.inputs(1).targets().rows()[0].get(0));
    train(network.model(), network.inputs(0), network.inputs(1), network.inputs(2));
  }

  @Test
  void shouldTrainOneNeuronMoreThanABatch() {
    RandomNetwork network = network("Ncells = 17, Ne = 9");
    assertThat(network.model().neurons()).isEqualTo(NeuronRange.LANES + 1);
    train(network.model(), network.inputs(0));
  }

  @Test
  void shouldShowNeuronsAPartOfTheirTargetsInGuidedLoops() {
    RandomNetwork network = network("");
    int[] alone = train(network.model(), network.inputs(0));
    assertThat(train(network.model(), ChangedInputs.guided(network.inputs(0), 0.5))).isNotEqualTo(alone);
  }

  @Test
  void shouldLeaveNeuronsWithoutTargetsAloneInGuidedLoops() {
    RandomNetwork network = network("");
    TrialInputs guided = ChangedInputs.guided(network.inputs(0), 0.5);
    assertThat(train(network.model(), ChangedInputs.withoutUnusedTargets(guided, network.model().plasticSynapses())))
        .isEqualTo(train(network.model(), guided));
  }

  /** Every third neuron is silenced, and the others receive different currents. */
  @ParameterizedTest
  @ValueSource(strings = {"lif", "glif"})
  void shouldSilenceAndDriveNeuronsInAPartOfATrial(String cells) {
    RandomNetwork network =
        LongStream.range(0, 100).mapToObj(RandomNetwork::new)
            .filter(any -> any.model().constants().cell() instanceof LifModel == cells.equals("lif"))
            .filter(any -> any.model().neurons() > 2 * NeuronRange.LANES).findFirst().orElseThrow();
    int neurons = network.model().neurons();
    int steps = network.model().time().steps();
    BitSet silenced = new BitSet();
    IntStream.range(0, neurons).filter(neuron -> neuron % 3 == 0).forEach(silenced::set);
    double[] drive = IntStream.range(0, neurons).mapToDouble(neuron -> 0.1 * (neuron % 5)).toArray();
    int[] alone = train(network.model(), network.inputs(0));
    NeuronPerturbation change = new NeuronPerturbation(steps / 3, steps / 2, drive, silenced);
    assertThat(train(network.model(), ChangedInputs.perturbed(network.inputs(0), change))).isNotEqualTo(alone);
    int[] always = train(network.model(), ChangedInputs.perturbed(network.inputs(0), new NeuronPerturbation(1, steps, drive, silenced)));
    assertThat(silenced.stream().map(neuron -> always[neuron])).containsOnly(0);
  }

  /** The same inputs, but all neurons begin above their thresholds. */
  private static final class FiringAtOnce extends ChangedInputs {
    FiringAtOnce(TrialInputs inputs) {
      super(inputs);
    }

    @Override
    public void initialPotentials(NeuronRange range, double[] v0) {
      Arrays.fill(v0, 0, range.size(), 100);
    }
  }

  @Test
  void shouldDeliverTheSpikesOfAllNeuronsInOneStep() {
    RandomNetwork network = network("");
    assertThat(train(network.model(), new FiringAtOnce(network.inputs(0)))).doesNotContain(0);
  }
}

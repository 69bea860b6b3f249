package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import io.entrain.training.verify.ChangedInputs;
import io.entrain.training.verify.RandomNetwork;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Held neurons and drives that change in time, in training and in trials, on processors and on a device. */
class PerturbedNeuronsIT {
  /** 6: single precision; 15: double precision, with feed-forward neurons and a long delay. */
  private static RandomNetwork network(long seed) {
    return new RandomNetwork(seed, "Ncells = 40, Ne = 20, K = 3, learn_every = 2.5 ms, PCompute = fast");
  }

  /** The spike counts of a training and a test, and what was learned. */
  private static List<Object> run(Backend backend, NetworkModel model, TrialInputs inputs, int partitions) {
    LocalNetworkPart part = LocalNetworkPart.forTraining(backend, model, new NeuronRange(0, model.neurons()).split(partitions), null);
    List<String> spikes =
        Stream.of(TrialKind.TRAINING, TrialKind.TEST).map(kind -> Arrays.toString(part.run(kind, inputs, TrialObserver.NONE))).toList();
    return List.of(spikes.getFirst(), spikes.getLast(), DevicePartitionIT.learned(part.learned()));
  }

  private static void requireSame(NetworkModel model, TrialInputs inputs, NeuronPerturbation change, int partitions) {
    TrialInputs changed = ChangedInputs.perturbed(inputs, change);
    List<Object> expected = run(Backend.processors(), model, changed, 1);
    assertThat(expected).doesNotContainAnyElementsOf(run(Backend.processors(), model, inputs, 1));
    assertThat(run(new TestBackend(), model, changed, partitions)).isEqualTo(expected);
  }

  /** Some of the held neurons have no target. They are held from one update of the weights to the step before another. */
  @ParameterizedTest
  @CsvSource({"6, 0, 1", "6, 0.5, 1", "15, 0, 2"})
  void shouldHoldNeuronsAsProcessorsDo(long seed, double guidance, int partitions) {
    RandomNetwork network = network(seed);
    NetworkModel model = network.model();
    BitSet held = new BitSet();
    IntStream.range(0, model.neurons()).filter(neuron -> neuron % 3 != 1).forEach(held::set);
    int first = model.time().nextUpdate(0);
    NeuronPerturbation holding = NeuronPerturbation.holding(first, first + 3 * model.time().learningInterval() - 1, held, model.neurons());
    TrialInputs inputs = ChangedInputs.withoutUnusedTargets(ChangedInputs.guided(network.inputs(0), guidance), model.plasticSynapses());
    requireSame(model, inputs, holding, partitions);
  }

  /** The course begins before the trial, its rows have no whole number of steps, and neurons without a drive have no column. */
  @ParameterizedTest
  @CsvSource({"6, 1", "15, 2"})
  void shouldChangeADriveInTimeAsProcessorsDo(long seed, int partitions) {
    RandomNetwork network = network(seed);
    NetworkModel model = network.model();
    double[] drive = IntStream.range(0, model.neurons()).mapToDouble(neuron -> 0.7 * (neuron % 4)).toArray();
    int[] columns = IntStream.range(0, model.neurons()).map(neuron -> drive[neuron] == 0 ? -1 : neuron % 3).toArray();
    SplittableRandom random = new SplittableRandom(seed);
    double[][] rows = Stream.generate(() -> random.doubles(3, -1, 3).toArray()).limit(17).toArray(double[][]::new);
    NeuronPerturbation.Course course = new NeuronPerturbation.Course(-9, columns, rows);
    NeuronPerturbation change = new NeuronPerturbation(5, model.time().steps() - 20, drive, new BitSet(), new BitSet(), course);
    requireSame(model, network.inputs(0), change, partitions);
  }
}

package io.entrain.training.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.training.verify.ChangedInputs;
import io.entrain.training.verify.RandomNetwork;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds every third neuron of random networks, with all kinds of cells, noise, synapses and learning, at its target. */
class HeldNeuronsTest {
  private static LongStream seeds() {
    return LongStream.range(0, 12);
  }

  private static BitSet held(NetworkModel model) {
    BitSet held = new BitSet();
    IntStream.range(0, model.neurons()).filter(neuron -> neuron % 3 == 0).forEach(held::set);
    return held;
  }

  private static TrialInputs holding(RandomNetwork network, int first, int last) {
    NetworkModel model = network.model();
    return ChangedInputs.perturbed(network.inputs(0), NeuronPerturbation.holding(first, last, held(model), model.neurons()));
  }

  private static double[][] weights(NetworkModel model, TrialInputs inputs, int threads) {
    LocalNetworkPart part = OnProcessors.forTraining(model, threads);
    part.run(TrialKind.TRAINING, inputs, TrialObserver.NONE);
    return IntStream.range(0, model.neurons()).mapToObj(neuron -> {
      RealArray row = RealArray.allocate(part.learned().weights().precision(), part.learned().inDegree(neuron));
      part.learned().weights().copy(neuron, row, 0);
      return IntStream.range(0, row.length()).mapToDouble(row::get).toArray();
    }).toArray(double[][]::new);
  }

  private static double[] initial(NetworkModel model, int neuron) {
    return IntStream.range(model.plasticSynapses().begin(neuron), model.plasticSynapses().end(neuron))
        .mapToDouble(model.plasticSynapses().weights()::get).toArray();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldLearnTheSameBitsForAnyNumberOfThreads(long seed) {
    RandomNetwork network = new RandomNetwork(seed);
    int steps = network.model().time().steps();
    int most = Math.ceilDiv(network.model().neurons(), NeuronRange.LANES);
    assertThat(weights(network.model(), holding(network, steps / 3, steps), most))
        .isDeepEqualTo(weights(network.model(), holding(network, steps / 3, steps), 1));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldLetOnlyTheOthersLearn(long seed) {
    RandomNetwork network = new RandomNetwork(seed);
    NetworkModel model = network.model();
    double[][] weights = weights(model, holding(network, 0, model.time().steps()), 1);
    IntPredicate changed = neuron -> !Arrays.equals(weights[neuron], initial(model, neuron));
    assertThat(IntStream.range(0, model.neurons()).filter(neuron -> neuron % 3 == 0)).noneMatch(changed::test);
    assumeThat(IntStream.range(0, model.neurons()).anyMatch(neuron -> neuron % 3 != 0 && weights[neuron].length > 0)).isTrue();
    assertThat(IntStream.range(0, model.neurons()).filter(neuron -> neuron % 3 != 0)).anyMatch(changed::test);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldLetHeldNeuronsFollowTheirTargetsOnlyWhileTheyAreHeld(long seed) {
    RandomNetwork network = new RandomNetwork(seed);
    NetworkModel model = network.model();
    int first = model.time().stimOffStep() + 1;
    int last = model.time().steps();
    BitSet held = held(model);
    int[] low = counts(network, -1000, first, last);
    int[] high = counts(network, 1000, first, last);
    int[] early = counts(network, 1000, 1, first - 1);
    int[] without = OnProcessors.withoutLearning(model, 1).run(TrialKind.TEST, network.inputs(0), TrialObserver.NONE);
    assertThat(held.stream()).allMatch(neuron -> high[neuron] > low[neuron]);
    assertThat(early).isEqualTo(without); // there are no targets before the end of the stimulus
  }

  private static int[] counts(RandomNetwork network, double target, int first, int last) {
    NetworkModel model = network.model();
    double[] row = new double[model.neurons()];
    Arrays.fill(row, target);
    RealArray[] rows = new RealArray[model.time().targetRows()];
    Arrays.setAll(rows, _ -> RealArray.copyOf(model.numerics().state(), row, row.length));
    TrialInputs inputs = new ChangedInputs(network.inputs(0)) {
      @Override
      public NeuronTable targets() {
        return new NeuronTable(new NeuronRange(0, row.length), rows);
      }

      @Override
      public Optional<NeuronPerturbation> perturbation() {
        return Optional.of(NeuronPerturbation.holding(first, last, held(model), row.length));
      }
    };
    return OnProcessors.withoutLearning(model, 1).run(TrialKind.TEST, inputs, TrialObserver.NONE);
  }
}

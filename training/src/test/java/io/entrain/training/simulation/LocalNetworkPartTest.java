package io.entrain.training.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.LocalSpikeExchange;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.engine.simulation.PartitionFactory;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.WeightDigest;
import io.entrain.network.NeuronRange;
import io.entrain.training.verify.ChangedInputs;
import io.entrain.training.verify.RandomNetwork;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LocalNetworkPartTest {
  private static final int LOOPS = 2;

  private final RandomNetwork network = new RandomNetwork(3);
  private final NetworkModel model = network.model();

  /** Cuts a range at random multiples of 16 neurons. */
  private static List<NeuronRange> cut(NeuronRange range, SplittableRandom random) {
    List<NeuronRange> ranges = new ArrayList<>();
    int from = range.from();
    for (int at = from + NeuronRange.LANES; at < range.to(); at += NeuronRange.LANES) {
      if (random.nextInt(3) == 0) {
        ranges.add(new NeuronRange(from, at));
        from = at;
      }
    }
    ranges.add(new NeuronRange(from, range.to()));
    return ranges;
  }

  /** Creates the parts of several processes that together simulate the network; each process has one thread per partition. */
  private static List<LocalNetworkPart> parts(NetworkModel model, SplittableRandom random) {
    List<NeuronRange> processes = cut(new NeuronRange(0, model.neurons()), random);
    LocalSpikeExchange links = new LocalSpikeExchange(processes);
    return IntStream.range(0, processes.size())
        .mapToObj(
            process -> OnProcessors.forTraining(model, cut(processes.get(process), random), links.join(process)))
        .toList();
  }

  /** Trains all parts at the same time for two loops, the first of them guided, and returns the digest of all weights after each. */
  private static List<Long> train(List<LocalNetworkPart> parts, RandomNetwork network) throws Exception {
    List<Long> digests = new ArrayList<>();
    try (ExecutorService processes = Executors.newCachedThreadPool()) {
      for (int loop = 0; loop < LOOPS; loop++) {
        TrialInputs inputs = ChangedInputs.guided(network.inputs(loop), loop == 0 ? 0.5 : 0);
        List<Future<int[]>> trials = new ArrayList<>();
        for (LocalNetworkPart part : parts) {
          trials.add(processes.submit(() -> part.run(TrialKind.TRAINING, inputs, TrialObserver.NONE)));
        }
        for (Future<int[]> trial : trials) {
          trial.get();
        }
        digests
            .add(
                parts.stream().flatMap(part -> part.ranges().stream().map(range -> WeightDigest.of(part.learned(), range)))
                    .reduce(0L, Long::sum));
      }
    }
    return digests;
  }

  private static LongStream seeds() {
    return LongStream.range(0, 16);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldGiveTheSameBitsForAnyDivisionOfTheNetwork(long seed) throws Exception {
    RandomNetwork any = new RandomNetwork(seed);
    List<Long> expected = train(List.of(OnProcessors.forTraining(any.model(), 1)), any);
    assertThat(train(parts(any.model(), new SplittableRandom(seed)), any)).isEqualTo(expected);
  }

  private LocalNetworkPart partWithoutTheFirstNeurons() {
    return LocalNetworkPart.withoutLearning(Backend.processors(), model, List.of(new NeuronRange(16, model.neurons())), null);
  }

  @Test
  void shouldCountNoSpikesOfNeuronsInOtherProcesses() {
    int[] counts = partWithoutTheFirstNeurons().run(TrialKind.TEST, network.inputs(0), TrialObserver.NONE);
    assertThat(counts).hasSize(model.neurons()).startsWith(new int[16]);
    assertThat(Arrays.stream(counts).sum()).isPositive();
  }

  @Test
  void shouldRefuseNeuronsOfOtherProcesses() {
    LocalNetworkPart part = partWithoutTheFirstNeurons();
    assertThatThrownBy(() -> part.learned().inDegree(15)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("neuron 16:");
  }

  @Test
  void shouldShareItsWeightsWithACopyFromTheSameFactory() {
    PartitionFactory factory = Backend.processors().partitions(model);
    NeuronRange all = new NeuronRange(0, model.neurons());
    LearnedState first = factory.withoutLearning(all, 0).learned();
    LearnedState second = factory.withoutLearning(all, 1).learned();
    int neuron = IntStream.range(0, model.neurons()).filter(i -> first.inDegree(i) > 0).findFirst().orElseThrow();
    RealArray weights = RealArray.allocate(first.weights().precision(), first.inDegree(neuron));
    first.weights().set(neuron, weights, 0, weights.length());
    assertThat(WeightDigest.of(second)).isEqualTo(WeightDigest.of(first))
        .isNotEqualTo(WeightDigest.of(OnProcessors.withoutLearning(model, 1).learned()));
  }

  @Test
  void shouldRunNoTrialAfterItWasAborted() {
    LocalNetworkPart part = OnProcessors.withoutLearning(model, 2);
    part.abort("node 2 was lost");
    assertThatThrownBy(() -> part.run(TrialKind.TEST, network.inputs(0), TrialObserver.NONE))
        .isInstanceOf(NetworkPartLostException.class)
        .hasMessage("node 2 was lost");
  }

  @Test
  void shouldLeaveNeuronsWithoutTargetsAloneInGuidedLoops() {
    RandomNetwork sparse = new RandomNetwork(8);
    TrialInputs guided = ChangedInputs.guided(sparse.inputs(0), 0.5);
    TrialInputs missing = ChangedInputs.withoutUnusedTargets(guided, sparse.model().plasticSynapses());
    int[] spikes = OnProcessors.forTraining(sparse.model(), 1).run(TrialKind.TRAINING, missing, TrialObserver.NONE);
    assertThat(IntStream.range(0, spikes.length)).anyMatch(neuron -> Double.isNaN(missing.targets().get(0, neuron)) && spikes[neuron] > 0);
    assertThat(spikes).isEqualTo(OnProcessors.forTraining(sparse.model(), 1).run(TrialKind.TRAINING, guided, TrialObserver.NONE));
  }
}

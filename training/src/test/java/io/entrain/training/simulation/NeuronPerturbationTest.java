package io.entrain.training.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import io.entrain.training.verify.ChangedInputs;
import io.entrain.training.verify.RandomNetwork;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes some neurons of random networks with all kinds of cells, noise and synapses. */
class NeuronPerturbationTest {
  private record Spike(int step, int neuron) {}

  private static LongStream seeds() {
    return LongStream.range(0, 12);
  }

  private static List<Spike> spikes(NetworkModel model, TrialInputs inputs, int threads) {
    List<Spike> spikes = Collections.synchronizedList(new ArrayList<>());
    int[] counts = OnProcessors.withoutLearning(model, threads).run(TrialKind.TEST, inputs, _ -> new TrialObserver.RangeObserver() {
      @Override
      public void stepped(int step, RangeView view) {
        IntStream.range(0, view.spikeCount()).forEach(index -> spikes.add(new Spike(step, view.spikingNeuron(index))));
      }
    });
    assertThat(IntStream.of(counts).sum()).isEqualTo(spikes.size());
    return spikes.stream().sorted(Comparator.comparingInt(Spike::step).thenComparingInt(Spike::neuron)).toList();
  }

  private static NeuronPerturbation change(NetworkModel model, double current, boolean silences) {
    int neurons = model.neurons();
    BitSet silenced = new BitSet();
    IntStream.range(0, neurons).filter(neuron -> silences && neuron % 3 == 0).forEach(silenced::set);
    double[] drive = IntStream.range(0, neurons).mapToDouble(neuron -> neuron % 2 * current).toArray();
    int steps = model.time().steps();
    return new NeuronPerturbation(steps / 4, steps / 2, drive, silenced);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldChangeNoSpikeWithADriveOfZero(long seed) {
    RandomNetwork network = new RandomNetwork(seed);
    List<Spike> alone = spikes(network.model(), network.inputs(0), 1);
    assertThat(alone).isNotEmpty();
    TrialInputs driven = ChangedInputs.perturbed(network.inputs(0), change(network.model(), 0, false));
    assertThat(spikes(network.model(), driven, 1)).isEqualTo(alone);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldChangeNothingBeforeTheFirstStepAndSilenceNeuronsUntilTheLast(long seed) {
    RandomNetwork network = new RandomNetwork(seed);
    NeuronPerturbation change = change(network.model(), 0.5, true);
    List<Spike> changed = spikes(network.model(), ChangedInputs.perturbed(network.inputs(0), change), 1);
    assertThat(changed.stream().filter(spike -> spike.step() < change.first()))
        .containsExactlyElementsOf(
            spikes(network.model(), network.inputs(0), 1).stream().filter(spike -> spike.step() < change.first()).toList());
    assertThat(changed).noneMatch(spike -> change.silences(spike.step(), spike.neuron()));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldGiveTheSameSpikesForAnyNumberOfThreads(long seed) {
    RandomNetwork network = new RandomNetwork(seed);
    TrialInputs inputs = ChangedInputs.perturbed(network.inputs(0), change(network.model(), 0.5, true));
    int most = Math.ceilDiv(network.model().neurons(), NeuronRange.LANES);
    assertThat(spikes(network.model(), inputs, most)).isEqualTo(spikes(network.model(), inputs, 1));
  }
}

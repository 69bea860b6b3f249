package io.entrain.training.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.training.verify.ChangedInputs;
import io.entrain.training.verify.RandomNetwork;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Feed-forward neurons that certainly fire when they do have the traces of their spikes. */
class ExpectedTracesTest {
  private static double[] trainedWeights(RandomNetwork network) {
    NetworkModel model = network.model();
    LocalNetworkPart part = OnProcessors.forTraining(model, 1);
    part.run(TrialKind.TRAINING, ChangedInputs.expected(network.inputs(0), model.neurons()), TrialObserver.NONE);
    RealArray row = RealArray.allocate(model.numerics().state(), part.learned().weights().length(0));
    part.learned().weights().copy(0, row, 0);
    double[] weights = new double[row.length()];
    for (int i = 0; i < weights.length; i++) {
      weights[i] = row.get(i);
    }
    return weights;
  }

  /** Different delays, intervals and precisions. */
  @ParameterizedTest
  @ValueSource(longs = {3, 8, 15, 21})
  void shouldEqualThoseOfCertainSpikes(long seed) {
    double[] fromSpikes = trainedWeights(new RandomNetwork(seed, "LX = 3"));
    double[] fromRates = trainedWeights(new RandomNetwork(seed, "LX = 3, feedforward_traces = expected"));
    assertThat(fromRates).containsExactly(fromSpikes, within(1e-4));
    assertThat(fromRates).isNotEqualTo(trainedWeights(new RandomNetwork(seed + 1, "LX = 3")));
  }
}

package io.entrain.training.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.DividedNetwork;
import io.entrain.engine.simulation.NetworkPart;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.WeightDigest;
import io.entrain.training.verify.RandomNetwork;
import org.junit.jupiter.api.Test;

class DividedNetworkTest {
  /** A network of more than 48 neurons, so that it can have four shards. */
  private final RandomNetwork network = new RandomNetwork(3);

  @Test
  void shouldGiveTheSameBitsAsAnUndividedNetwork() {
    NetworkPart whole = OnProcessors.forTraining(network.model(), 1);
    NetworkPart divided = DividedNetwork.forTraining(Backend.processors(), network.model(), 4, 1);
    for (int loop = 0; loop < 2; loop++) {
      int[] counts = whole.run(TrialKind.TRAINING, network.inputs(loop), TrialObserver.NONE);
      assertThat(divided.run(TrialKind.TRAINING, network.inputs(loop), TrialObserver.NONE)).isEqualTo(counts);
    }
    assertThat(WeightDigest.of(divided.learned())).isEqualTo(WeightDigest.of(whole.learned()));
  }

  @Test
  void shouldEndAllShardsWhenOneFails() {
    NetworkPart divided = DividedNetwork.withoutLearning(Backend.processors(), network.model(), 4, 1);
    IllegalStateException failure = new IllegalStateException("no observer");
    TrialObserver observer = range -> {
      if (range.from() == 16) {
        throw failure;
      }
      return new TrialObserver.RangeObserver() {};
    };
    assertThatThrownBy(() -> divided.run(TrialKind.TEST, network.inputs(0), observer)).isSameAs(failure);
  }
}

package io.entrain.training.simulation;

import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.RemoteSpikes;
import io.entrain.network.NeuronRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Networks, or parts of them, that processors simulate. */
public final class OnProcessors {
  private OnProcessors() {}

  /** A whole network that learns, with at most {@code threads} partitions. */
  public static LocalNetworkPart forTraining(NetworkModel model, int threads) {
    return forTraining(model, new NeuronRange(0, model.neurons()).split(threads), null);
  }

  /** As {@link LocalNetworkPart#forTraining}. */
  public static LocalNetworkPart forTraining(NetworkModel model, List<NeuronRange> ranges, @Nullable RemoteSpikes remote) {
    return LocalNetworkPart.forTraining(Backend.processors(), model, ranges, remote);
  }

  /** A whole network for trials without learning, with at most {@code threads} partitions. */
  public static LocalNetworkPart withoutLearning(NetworkModel model, int threads) {
    return LocalNetworkPart.withoutLearning(Backend.processors(), model, new NeuronRange(0, model.neurons()).split(threads), null);
  }
}

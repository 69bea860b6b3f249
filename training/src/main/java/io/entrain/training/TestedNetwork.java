package io.entrain.training;

import io.entrain.checkpoint.CheckpointContent;
import io.entrain.checkpoint.CheckpointStore;
import io.entrain.checkpoint.RestorePoint;
import io.entrain.checkpoint.WeightsId;
import io.entrain.experiment.Experiment;
import io.entrain.network.NeuronRange;
import io.entrain.simulation.Backend;
import io.entrain.simulation.LocalNetworkPart;
import io.entrain.simulation.NetworkModel;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates networks for trials without learning, and gives them the weights of a checkpoint. */
public final class TestedNetwork {
  private TestedNetwork() {}

  /** Creates a network with its initial weights, for one thread. */
  public static LocalNetworkPart create(Backend backend, NetworkModel model) {
    return LocalNetworkPart.withoutLearning(backend, model, List.of(new NeuronRange(0, model.neurons())), null);
  }

  /**
   * Loads the weights of a checkpoint.
   *
   * @param wanted the checkpoint; null: the newest, or the initial weights if there is none
   * @param warnings receives warnings for the user
   */
  public static WeightsId load(
      Path directory, Experiment experiment, @Nullable RestorePoint wanted, LocalNetworkPart network, Consumer<String> warnings) {
    CheckpointStore store = new CheckpointStore(directory, experiment.config().digest());
    if (wanted == null && store.highestLoop().isEmpty()) {
      warnings.accept("there is no checkpoint: testing the untrained network");
      return WeightsId.UNTRAINED;
    }
    store.setExperiment(experiment.digest());
    RestorePoint point = wanted == null ? new RestorePoint.Latest() : wanted;
    return WeightsId.of(store.load(point, CheckpointContent.WEIGHTS, network.learned(), warnings));
  }
}

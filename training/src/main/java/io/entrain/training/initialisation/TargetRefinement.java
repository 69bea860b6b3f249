package io.entrain.training.initialisation;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.training.experiment.Experiment;
import java.util.List;

/** Changes targets so that a trained network fires more nearly as it should. */
@FunctionalInterface
public interface TargetRefinement {
  /** Leaves the targets as they are. */
  TargetRefinement NONE = (draft, _, _) -> draft.tasks().stream().map(task -> task.targets()).toList();

  /**
   * Returns the targets to be learned.
   *
   * @param draft the experiment as it would be without the change
   * @param threads number of threads; does not change the result
   */
  List<NeuronTable> refine(Experiment draft, int threads, ProgressListener progress);

  /** The targets to be learned, and the initial plastic synapses with which they are learned. */
  record Refined(List<NeuronTable> targets, SynapseTable plasticSynapses) {}

  /** As {@link #refine}, for a caller that also lets the initial weights be changed. By default, they are not. */
  default Refined refineWithCouplings(Experiment draft, int threads, ProgressListener progress) {
    return new Refined(refine(draft, threads, progress), draft.model().plasticSynapses());
  }
}

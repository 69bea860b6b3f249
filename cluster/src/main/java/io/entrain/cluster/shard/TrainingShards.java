package io.entrain.cluster.shard;

import io.entrain.engine.simulation.LearnedState;
import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.engine.simulation.WeightDigest;
import io.entrain.network.NeuronRange;
import io.entrain.training.NetworkTrainer;
import io.entrain.training.PlannedLoop;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.metrics.PartSummary;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shards that train. */
final class TrainingShards implements EpochShards {
  private final NetworkTrainer trainer;
  private final boolean onGpus;
  private final NeuronRange range;
  private final CheckpointStore store;
  private final EpochLinks links;
  private final CopyMemory copyMemory = new CopyMemory();
  /** Memory for copies of the state. Allocated for the first checkpoint that a loop follows, and then reused; null: not allocated. */
  private @Nullable LearnedState copy;

  TrainingShards(NetworkTrainer trainer, boolean onGpus, NeuronRange range, CheckpointStore store, EpochLinks links) {
    this.trainer = trainer;
    this.onGpus = onGpus;
    this.range = range;
    this.store = store;
    this.links = links;
  }

  @Override
  public int shards() {
    return trainer.ranges().size();
  }

  @Override
  public boolean onGpus() {
    return onGpus;
  }

  @Override
  public int tasks() {
    return trainer.tasks();
  }

  @Override
  public long digest() {
    return WeightDigest.of(trainer.state(), range);
  }

  @Override
  public ExperimentDigest experiment() {
    return trainer.experimentDigest();
  }

  @Override
  public PartSummary run(int shard, PlannedLoop loop) {
    try {
      return trainer.run(shard, loop);
    } catch (NetworkPartLostException e) {
      throw links.named(e);
    }
  }

  @Override
  public Map<Integer, Double> takeWaits() {
    return links.takeWaits();
  }

  @Override
  public StateCopy prepareSave(boolean loopFollows) {
    LearnedState state = trainer.state();
    if (loopFollows && copy == null && copyMemory.suffices(trainer.learnedBytes())) {
      copy = state.allocateCopy();
    }
    if (!loopFollows || copy == null) {
      return new StateCopy(false, id -> store.writePart(id, range, state));
    }
    LearnedState copied = copy;
    state.copyTo(copied);
    return new StateCopy(true, id -> store.writePart(id, range, copied));
  }

  @Override
  public void abort(String reason) {
    trainer.abort(reason);
    close();
  }

  @Override
  public void release(int shard) {
    trainer.release(shard);
  }

  @Override
  public void close() {
    links.close();
  }
}

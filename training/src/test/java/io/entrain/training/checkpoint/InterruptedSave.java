package io.entrain.training.checkpoint;

import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.network.NeuronRange;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** A program that saves a checkpoint and ends while it saves the next one, as if it were killed there. */
final class InterruptedSave {
  /** Exit code of the program where it ended as it should. */
  static final int KILLED = 137;

  private static final int NEURONS = 100;
  private static final int IN_DEGREE = 200;
  /** P of all neurons fills two files. */
  private static final int FILE_BYTES = 4 << 20;

  /** Where the program ends. */
  enum Moment {
    IN_WEIGHTS, IN_FIRST_COVARIANCES, IN_LAST_COVARIANCES, BEFORE_MANIFEST, WHEN_VALID, NEVER
  }

  private InterruptedSave() {}

  /** Arguments: the data directory, the first loop, the revision, and the moment. With a revision above 0 there are two parts. */
  public static void main(String[] args) {
    CheckpointStore store = store(Path.of(args[0]));
    int loop = Integer.parseInt(args[1]);
    long epoch = Long.parseLong(args[2]);
    save(store, new CheckpointId(loop, epoch), Moment.NEVER);
    save(store, new CheckpointId(loop + 1, epoch), Moment.valueOf(args[3]));
  }

  static CheckpointStore store(Path directory) {
    return new CheckpointStore(directory, "abc", FILE_BYTES, VisibilityTimeout.NONE);
  }

  static ArrayState state() {
    int[] inDegrees = new int[NEURONS];
    Arrays.fill(inDegrees, IN_DEGREE);
    return ArrayState.single(inDegrees);
  }

  static void save(CheckpointStore store, CheckpointId id, Moment moment) {
    LearnedState state = ending(state().after(id.loop()).learned(), moment);
    if (id.epoch() == 0) {
      store.save(id.loop(), state, TaskCorrelations.single(Double.NaN), id.loop());
      return;
    }
    int middle = state.neurons() / 2;
    CheckpointPart first = store.writePart(id, new NeuronRange(0, middle), state);
    CheckpointPart second = store.writePart(id, new NeuronRange(middle, state.neurons()), state);
    endIf(moment == Moment.BEFORE_MANIFEST);
    store.publish(
        id, List.of(first, second), LearnedFormat.of(state), TaskCorrelations.single(Double.NaN), id.loop(),
        () -> endIf(moment == Moment.WHEN_VALID));
  }

  private static void endIf(boolean now) {
    if (now) {
      Runtime.getRuntime().halt(KILLED);
    }
  }

  /** Ends the program when certain neurons are read, which happens while the file that takes them is written. */
  private static LearnedState ending(LearnedState state, Moment moment) {
    LearnedRows weights = new ObservedRows(state.weights(), neuron -> endIf(moment == Moment.IN_WEIGHTS && neuron == 1));
    LearnedRows covariance =
        new ObservedRows(
            state.gainState(),
            neuron -> endIf(
                moment == Moment.IN_FIRST_COVARIANCES && neuron == 1 || moment == Moment.IN_LAST_COVARIANCES && neuron == NEURONS - 1));
    return new LearnedState(state.neurons(), true, weights, covariance, state.bounds());
  }
}

package io.entrain.conversion;

import io.entrain.files.SpillFile;
import io.entrain.recording.PartlyObserved;
import io.entrain.recording.PooledActivity;
import io.entrain.recording.RecordedActivity;
import io.entrain.recording.TrialActivity;
import io.entrain.recording.TrialSpikes;
import java.util.Arrays;
import java.util.function.IntFunction;

/** The activity of a session in a temporary file. It holds no reference to the recording from which it was computed. */
@FunctionalInterface
interface StoredActivity {
  /** {@code tasks}: the task in the whole recording for each task of the session. */
  RecordedActivity withTasks(int[] tasks);

  static StoredActivity of(RecordedActivity activity, SpillFile spill) {
    return switch (activity) {
      case TrialSpikes(double periodMs, int[] own, int[] folds, int[] counts, IntFunction<long[]> trial) -> {
        IntFunction<long[]> stored = spill.longs(own.length, trial);
        yield tasks -> new TrialSpikes(periodMs, renumbered(own, tasks), folds, counts, stored);
      }
      case TrialActivity(int neurons, double binS, int[] own, int[] folds, var trial, int parts, var fine) -> {
        IntFunction<float[]> stored = spill.floats(own.length, trial);
        IntFunction<float[]> storedFine = parts == 1 ? stored : spill.floats(own.length, fine);
        yield tasks -> new TrialActivity(neurons, binS, renumbered(own, tasks), folds, stored, parts, storedFine);
      }
      case PartlyObserved(RecordedActivity inner, int trials, IntFunction<double[]> observedMs) -> {
        StoredActivity stored = of(inner, spill);
        IntFunction<double[]> storedMs = spill.doubles(trials, observedMs);
        yield tasks -> new PartlyObserved(stored.withTasks(tasks), trials, storedMs);
      }
      case PooledActivity _ -> throw new IllegalArgumentException("a session cannot consist of sessions");
    };
  }

  private static int[] renumbered(int[] own, int[] tasks) {
    return Arrays.stream(own).map(task -> tasks[task]).toArray();
  }
}

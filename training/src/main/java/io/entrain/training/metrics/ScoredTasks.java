package io.entrain.training.metrics;

import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.Stimulation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Which tasks of a test tell how well a network follows its targets.
 *
 * @param undisturbed so many tasks come before the first one with a stimulation
 * @param haveSignals whether each trial has its own signals and targets, so that means over trials have no target
 */
public record ScoredTasks(int undisturbed, boolean haveSignals) {
  /** File of a data directory that says which neurons were stimulated. */
  public static final String STIMULATIONS_FILE = "stimulation.h5";
  /** File of a data directory with the signals of its trials. */
  public static final String SIGNALS_FILE = "signals.h5";

  private static final String UNDISTURBED = "undisturbed_tasks";
  private static final String HAVE_SIGNALS = "has_signals";

  /** Those of the network in a data directory. */
  public static ScoredTasks in(Path directory, int tasks) {
    Path file = directory.resolve(STIMULATIONS_FILE);
    List<Stimulation> stimulations = Files.exists(file) ? Stimulation.read(file) : List.of();
    return new ScoredTasks(
        stimulations.stream().mapToInt(Stimulation::task).min().orElse(tasks), Files.exists(directory.resolve(SIGNALS_FILE)));
  }

  void addTo(Hdf5Writer writer) {
    writer.attribute("/", UNDISTURBED, undisturbed).attribute("/", HAVE_SIGNALS, haveSignals ? 1 : 0);
  }

  /** A file that does not tell has those of the network beside it. */
  static ScoredTasks read(Hdf5File file, int tasks) {
    return file.hasAttribute("/", UNDISTURBED)
        ? new ScoredTasks(TestResultsFile.count(file, UNDISTURBED), file.integer("/", HAVE_SIGNALS) != 0)
        : in(file.path().resolveSibling(""), tasks);
  }
}

package io.entrain.training.experiment;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The file of the stimulus. It contains the values, or only says that they are drawn again from the seed: once when the experiment is read,
 * or in each trial. All three forms give the same values.
 */
public final class StimulusFile {
  /** Default size in bytes above which a stimulus that can be drawn again is not stored. */
  public static final long MAX_STORED_BYTES = 100_000_000;
  private static final String DATASET = "X_stim";
  /** Attribute that is 1 if a stimulus that is not stored is kept in memory. Without it, the stimulus is drawn in each trial. */
  private static final String DRAWN_ONCE = "drawn_once";
  private static final String NOT_STORED = "the stimulus is not stored, because it is large; it is generated again ";

  private StimulusFile() {}

  /**
   * Writes the file for the stimulus of the plugin. The result draws a stimulus that is not stored only when it is asked for.
   *
   * @param largestStored size in bytes above which the stimulus is not stored. With 0, it is not kept in memory either
   * @param notes receives a note for users if the stimulus is not stored
   */
  public static Supplier<List<TaskStimulus>> generate(
      ExperimentFiles files, ExperimentGenerator generator, int tasks, long largestStored, Consumer<String> notes) {
    List<TaskStimulus> stimulus = generator.stimulus(tasks, largestStored);
    if (!(stimulus.getFirst() instanceof TaskStimulus.Drawn drawn)) {
      return write(files, stimulus);
    }
    boolean once = largestStored > 0 && tasks * drawn.bytes() <= ExperimentGenerator.LARGEST_STIMULUS;
    writeDrawn(files, tasks, once);
    notes.accept(note(once));
    return once ? new Lazy<>(() -> generator.stimulus(tasks, Long.MAX_VALUE)) : () -> stimulus;
  }

  /** Writes the file for this stimulus, and returns the stimulus. One that is drawn in each trial is not stored. */
  public static Supplier<List<TaskStimulus>> write(ExperimentFiles files, List<TaskStimulus> stimulus) {
    if (stimulus.getFirst() instanceof TaskStimulus.Drawn) {
      writeDrawn(files, stimulus.size(), false);
    } else {
      writeValues(files, stimulus, files.path(ExperimentFiles.STIMULUS));
    }
    return () -> stimulus;
  }

  private static void writeDrawn(ExperimentFiles files, int tasks, boolean once) {
    new Hdf5Writer(files.header).attribute("/", ExperimentFiles.DRAWN_TASKS, tasks).attribute("/", DRAWN_ONCE, once ? 1 : 0)
        .write(files.path(ExperimentFiles.STIMULUS));
  }

  /** Writes the values of the stimulus of all neurons, also if it is drawn. The file can take the place of that in the directory. */
  public static void writeValues(ExperimentFiles files, List<TaskStimulus> stimulus, Path file) {
    ExperimentConfig config = files.config();
    NeuronRange all = new NeuronRange(0, config.population().neurons());
    int rows = config.time().stimulusRows();
    var tasks = stimulus.stream().map(task -> task.rows(all)).toList();
    new Hdf5Writer(files.header).compressed()
        .blocks(
            DATASET, ElementType.of(config.numerics().state()), new long[] {tasks.size(), rows, all.size()}, tasks.size() * rows,
            i -> tasks.get(i / rows).row(i % rows).array())
        .write(file);
  }

  /** The stimulus of a range of neurons in each task, from the file or from its generator. */
  static List<TaskStimulus> read(ExperimentFiles files, ExperimentConfig config, PluginLoader plugins, NeuronRange range) {
    Path path = files.path(ExperimentFiles.STIMULUS);
    try (Hdf5File file = ExperimentFiles.open(path, config.digest())) {
      int drawnTasks = ExperimentFiles.drawnTasks(file);
      if (drawnTasks > 0 && file.exists(DATASET)) {
        throw new DataFileException(
            path, "has the dataset " + DATASET + " and the attribute " + ExperimentFiles.DRAWN_TASKS,
            "must have only one of them; delete the attribute to use the dataset");
      } else if (drawnTasks > 0) {
        return new ExperimentGenerator(config, range, plugins, ProgressListener.NONE)
            .stimulus(drawnTasks, isDrawnOnce(file) ? Long.MAX_VALUE : 0);
      }
    }
    List<NeuronTable> tables = files.readRows(ExperimentFiles.STIMULUS, DATASET, config.time().stimulusRows(), range);
    TargetRowsCheck.requireNumbers("stimulus", tables, _ -> true, path.toString());
    return List.copyOf(tables.stream().map(TaskStimulus.Stored::new).toList());
  }

  /** The note for users if the stimulus is not stored. Empty if there is no file, or if the parameters have changed since. */
  static Optional<String> note(ExperimentFiles files) {
    if (!Files.exists(files.path(ExperimentFiles.STIMULUS))) {
      return Optional.empty();
    }
    try (Hdf5File file = Hdf5File.open(files.path(ExperimentFiles.STIMULUS))) {
      boolean drawn = file.header().parametersDigest().equals(files.config().digest()) && ExperimentFiles.drawnTasks(file) > 0;
      return drawn ? Optional.of(note(isDrawnOnce(file))) : Optional.empty();
    }
  }

  private static String note(boolean once) {
    return NOT_STORED + (once ? "when the network is read" : "in each trial");
  }

  private static boolean isDrawnOnce(Hdf5File file) {
    return file.hasAttribute("/", DRAWN_ONCE) && file.integer("/", DRAWN_ONCE) == 1;
  }
}

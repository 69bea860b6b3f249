package io.entrain.recordings;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.entrain.attributes.AttributeDatasets;
import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.files.JsonFields;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The result of {@code entrain convert}: rates of recorded neurons, ready to be targets, and what is known of the neurons.
 *
 * @param neurons a row for each neuron, in the order of the columns of the rates
 * @param trials the trials of the recording, with the task and the fold of each
 * @param tasks name of each task; empty if there is only one
 * @param rates rates of each task, Hz, {@code [row * neurons + neuron]}
 * @param folds the same for cross-validation; empty if there are no folds
 * @param activity what was recorded in each trial that was used; empty if it is too much to be stored
 * @param stimulations which neurons were stimulated in the last tasks; empty if none was
 * @param provenance files and settings that the rates were computed from, as JSON
 * @param signals those of the trials that were used; empty if none were named
 */
public record ConvertedRecording(
    AttributeTable neurons,
    AttributeTable trials,
    List<String> tasks,
    Timing timing,
    List<float[]> rates,
    List<Fold> folds,
    Optional<? extends RecordedActivity> activity,
    List<Stimulation> stimulations,
    String provenance,
    Optional<TrialSignals> signals) {
  /** Attribute of the root that names the dataset with the targets. */
  static final String TARGETS = "targets";

  /** Dataset with the mean rates over all trials, smoothed. */
  public static final String RATES = "rates";

  private static final String ESTIMATED_RATES = "estimated_rates";
  private static final String NEURONS = "neurons";
  private static final String TRIALS = "trial_attributes";
  /** Column of the trials with the task of each, from 1; empty if the trial was not used. */
  public static final String TASK = "task";

  /** Column of the trials with the fold of each, from 1, if there are folds. */
  public static final String FOLD = "fold";

  /** Attribute of the root with the time between two rows. */
  static final String BIN = "bin_s";
  private static final String START = "start_s";

  public ConvertedRecording {
    tasks = List.copyOf(tasks);
    rates = List.copyOf(rates);
    folds = List.copyOf(folds);
    stimulations = List.copyOf(stimulations);
  }

  /** A recording without signals. */
  public ConvertedRecording(
      AttributeTable neurons, AttributeTable trials, List<String> tasks, Timing timing, List<float[]> rates, List<Fold> folds,
      Optional<? extends RecordedActivity> activity, List<Stimulation> stimulations, String provenance) {
    this(neurons, trials, tasks, timing, rates, folds, activity, stimulations, provenance, Optional.empty());
  }

  /** What is known of the recording besides its activity. */
  public Session description() {
    return new Session(neurons, trials, tasks, timing, stimulations, provenance);
  }

  /**
   * Times of the rows.
   *
   * @param startS beginning of the first row, s from the event that the trials are aligned to
   * @param binWidthS time between two rows, s
   */
  public record Timing(double startS, double binWidthS, int rows) {
    public double lengthS() {
      return rows * binWidthS;
    }

    /** The beginning of a row, s from the event. */
    public double timeS(int row) {
      return startS + row * binWidthS;
    }
  }

  /**
   * The rates of a part of the trials and of the others; both as {@link ConvertedRecording#rates}.
   *
   * @param fitted rates in all trials outside of this part, to be learned
   * @param heldOut rates in the trials of this part
   */
  public record Fold(List<float[]> fitted, List<float[]> heldOut) {}

  /** The dataset to learn for a fold, which counts from 1. */
  public static String fold(int fold) {
    return "fold" + fold + "/" + RATES;
  }

  /** The number of trials of each task. */
  public int[] trialsOfTask() {
    int[] counts = new int[tasks.size()];
    Arrays.stream(trials.numbers(TASK)).filter(task -> task > 0).forEach(task -> counts[(int) task - 1]++);
    return counts;
  }

  /** Writes the file. Replaces an existing one. */
  public void write(Path file) {
    write(file, RATES, List.of());
  }

  /** As {@link #write(Path)}, with other rates to be learned than those recorded; both have the same shape. */
  public void write(Path file, List<float[]> learned) {
    write(file, ESTIMATED_RATES, learned);
  }

  private void write(Path file, String targets, List<float[]> learned) {
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current("")).compressed()
        .attribute("/", TARGETS, targets)
        .attribute("/", START, timing.startS())
        .attribute("/", BIN, timing.binWidthS());
    add(writer, RATES, rates);
    if (!learned.isEmpty()) {
      add(writer, targets, learned);
    }
    for (int fold = 1; fold <= folds.size(); fold++) {
      add(writer, fold(fold), folds.get(fold - 1).fitted());
      add(writer, "fold" + fold + "/held_out", folds.get(fold - 1).heldOut());
    }
    writer.texts("tasks", tasks);
    AttributeDatasets.add(writer, NEURONS, neurons);
    AttributeDatasets.add(writer, TRIALS, trials);
    activity.ifPresent(recorded -> recorded.addTo(writer, timing.rows(), SessionPart.whole(neurons.rows(), 0, tasks.size())));
    Stimulation.add(writer, stimulations, neurons.rows());
    signals.ifPresent(recorded -> recorded.addTo(writer));
    writer.text("provenance", provenance);
    writer.write(file);
  }

  private void add(Hdf5Writer writer, String name, List<float[]> tables) {
    long[] shape = {tables.size(), timing.rows(), neurons.rows()};
    writer.blocks(name, ElementType.FLOAT32, shape, tables.size(), tables::get).unit(name, "Hz");
  }

  /** Name of the dataset with the targets; empty if {@code entrain convert} did not write the file. */
  static Optional<String> targets(Path path) {
    if (!Hdf5Arrays.isFileWith(path, ConvertedRecording::isIn)) {
      return Optional.empty();
    }
    try (Hdf5File file = Hdf5File.open(path)) {
      return Optional.of(file.textAttribute("/", TARGETS));
    }
  }

  /** Whether {@code entrain convert} wrote a file. */
  private static boolean isIn(Hdf5File file) {
    try {
      return file.hasAttribute("/", TARGETS);
    } catch (DataFileException _) {
      return false; // attributes of other programs may be unreadable
    }
  }

  /**
   * What a file says of a recording besides its activity; the parts are those of {@link ConvertedRecording}.
   *
   * @param neurons a row for each neuron
   */
  public record Session(
      AttributeTable neurons,
      AttributeTable trials,
      List<String> tasks,
      Timing timing,
      List<Stimulation> stimulations,
      String provenance) {
    /** A session without stimulated neurons. */
    public Session(AttributeTable neurons, AttributeTable trials, List<String> tasks, Timing timing, String provenance) {
      this(neurons, trials, tasks, timing, List.of(), provenance);
    }

    /** The settings of the conversion in the provenance. {@code file}: the file that describes the recording, for messages. */
    public JsonFields settings(Path file) {
      return JsonFields.parse(file, provenance).object("settings");
    }

    /** The provenance as a tree; a missing node if another program has written something else there. */
    public JsonNode provenanceTree() {
      try {
        return new ObjectMapper().readTree(provenance);
      } catch (JsonProcessingException _) {
        return MissingNode.getInstance();
      }
    }

    /** Number of tasks without a stimulation. */
    public int undisturbedTasks() {
      return tasks.size() - stimulations.size();
    }
  }

  /** Describes the recording in a file; empty if {@code entrain convert} did not write it. */
  public static Optional<Session> session(Path path) {
    if (targets(path).isEmpty()) {
      return Optional.empty();
    }
    try (Hdf5File file = Hdf5File.open(path)) {
      long[] shape = file.shape(file.textAttribute("/", TARGETS));
      if (shape.length != 3) {
        throw new DataFileException(path, "its targets", "must have 3 dimensions: conditions, rows and neurons");
      }
      Timing timing = new Timing(file.number("/", START), file.number("/", BIN), Math.toIntExact(shape[1]));
      String task = TRIALS + "/" + TASK;
      int trials = file.exists(task) ? file.texts(task).size() : 0;
      return Optional.of(
          new Session(
              AttributeDatasets.read(file, NEURONS, Math.toIntExact(shape[2])), AttributeDatasets.read(file, TRIALS, trials),
              file.texts("tasks"), timing, Stimulation.read(file, Math.toIntExact(shape[0]), Math.toIntExact(shape[2])),
              file.text("provenance")));
    }
  }

  /** The stimulated neurons in a recording; empty if there are none, or if {@code entrain convert} did not write the file. */
  public static List<Stimulation> stimulations(Path path) {
    return session(path).map(Session::stimulations).orElse(List.of());
  }

  /** The rates to be learned in a file that {@code entrain convert} wrote, Hz, a table for each task. */
  public static List<float[]> rates(Path path) {
    return rates(path, 0);
  }

  /** The rates in the trials outside of a fold, from 1. If the file has no such fold, these are all trials. */
  public static List<float[]> rates(Path path, int heldOutFold) {
    try (Hdf5File file = Hdf5File.open(path)) {
      String name = file.exists(fold(heldOutFold)) ? fold(heldOutFold) : file.textAttribute("/", TARGETS);
      int tasks = Math.toIntExact(file.shape(name)[0]);
      float[] all = file.floats(name);
      int size = all.length / tasks;
      return IntStream.range(0, tasks).mapToObj(task -> Arrays.copyOfRange(all, task * size, (task + 1) * size)).toList();
    }
  }

  /** Whether a file has the spikes of the trials, or their activity in bins. */
  public static boolean hasTrials(Path path) {
    try (Hdf5File file = Hdf5File.open(path)) {
      return file.hasAttribute("/", SpikeDatasets.COUNT) || TrialActivity.isIn(file, "") || PooledActivity.isIn(file);
    }
  }

  /** What a file says of the neurons; empty if {@code entrain convert} did not write it. */
  public static Optional<AttributeTable> neurons(Path path) {
    return session(path).map(Session::neurons);
  }
}

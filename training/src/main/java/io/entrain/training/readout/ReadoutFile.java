package io.entrain.training.readout;

import io.entrain.files.DataFileException;
import io.entrain.files.Json;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.readout.ReadoutWeights.Counts;
import io.entrain.training.readout.ReadoutWeights.Traces;
import io.entrain.training.readout.ReadoutWeights.Window;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The contents of {@code readout.h5}. The file is one of the network, so the next initialisation removes it. */
public record ReadoutFile(Readout readout, WantedOutputs wanted) {
  private static final String DESCRIPTION = "description";
  private static final String TIMES = "times";
  private static final String WEIGHTS = "readout_weights";
  private static final String CONSTANTS = "constants";
  private static final String TAU = "tau_ms";
  private static final String WINDOWS = "windows";
  private static final String WANTED = "wanted";
  private static final String TASKS = "wanted_task";
  private static final String HELD_OUT = "held_out";

  private record Description(String name, List<String> channels, ChoiceRule choice, List<String> notes) {}

  public void write(ExperimentFiles files) {
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current(files.config().digest())).compressed()
        .text(DESCRIPTION, Json.exactText(new Description(readout.name(), readout.channels(), readout.choice(), readout.notes())))
        .doubles(TIMES, readout.timesMs()).unit(TIMES, "ms");
    switch (readout.weights()) {
      case Traces traces -> writer.array(WEIGHTS, traces.weights()).doubles(CONSTANTS, traces.constants())
          .attribute("/", TAU, traces.tauMs());
      case Counts counts -> writer.array(WEIGHTS, counts.weights()).array(CONSTANTS, counts.constants()).array(
          WINDOWS,
          counts.windows().stream().map(each -> new double[] {each.time(), each.set(), each.fromMs(), each.toMs()})
              .toArray(double[][]::new));
    }
    if (!readout.heldOut().isEmpty()) {
      writer.array(
          HELD_OUT,
          readout.heldOut().stream().map(each -> new double[] {each.score(), each.error(), each.chance()}).toArray(double[][]::new));
    }
    List<List<float[][]>> ofTasks = wanted.ofTasks();
    int[] tasks = IntStream.range(0, ofTasks.size()).flatMap(task -> ofTasks.get(task).stream().mapToInt(_ -> task)).toArray();
    if (tasks.length > 0) {
      writer.array(WANTED, ofTasks.stream().flatMap(List::stream).toArray(float[][][]::new)).ints(TASKS, tasks);
    }
    writer.write(files.path(ExperimentFiles.READOUT));
  }

  /**
   * Reads the readout of a network; empty if it has none.
   *
   * @throws DataFileException if the file is damaged, or belongs to other parameters
   */
  public static Optional<ReadoutFile> read(ExperimentFiles files) {
    if (!Files.exists(files.path(ExperimentFiles.READOUT))) {
      return Optional.empty();
    }
    try (Hdf5File file = ExperimentFiles.open(files.path(ExperimentFiles.READOUT), files.config().digest())) {
      Description described = Json.readExact(file.text(DESCRIPTION), Description.class);
      double[] timesMs = file.doubles(TIMES);
      int channels = described.channels.size();
      List<HeldOutScore> heldOut = file.exists(HELD_OUT)
          ? Arrays.stream(rows(file, HELD_OUT, 3)).map(row -> new HeldOutScore(row[0], row[1], row[2])).toList()
          : List.of();
      ReadoutWeights weights = weights(file, timesMs.length, channels);
      Readout readout = new Readout(described.name, described.channels, timesMs, weights, described.choice, heldOut, described.notes);
      return Optional.of(new ReadoutFile(readout, wanted(file, timesMs.length, channels)));
    }
  }

  private static ReadoutWeights weights(Hdf5File file, int times, int channels) {
    if (!file.exists(WINDOWS)) {
      return new Traces(file.number("/", TAU), rows(file, WEIGHTS, channels), file.array(double[].class, CONSTANTS, channels));
    }
    long[] shape = Arrays.copyOf(file.shape(WEIGHTS), 2);
    List<Window> windows =
        Arrays.stream(rows(file, WINDOWS, 4)).map(row -> new Window((int) row[0], (int) row[1], row[2], row[3])).toList();
    if (windows.stream().anyMatch(each -> each.time() < 0 || each.time() >= times || each.set() < 0 || each.set() >= shape[0])) {
      throw new DataFileException(file.path(), "dataset " + WINDOWS, "must refer to times and sets of weights that exist");
    }
    return new Counts(
        windows, file.array(double[][][].class, WEIGHTS, shape[0], shape[1], channels),
        file.array(double[][].class, CONSTANTS, times, channels));
  }

  private static double[][] rows(Hdf5File file, String name, int columns) {
    return file.array(double[][].class, name, file.shape(name)[0], columns);
  }

  private static WantedOutputs wanted(Hdf5File file, int times, int channels) {
    if (!file.exists(WANTED)) {
      return WantedOutputs.NONE;
    }
    int[] tasks = file.ints(TASKS);
    return WantedOutputs.of(tasks, file.array(float[][][].class, WANTED, tasks.length, times, channels));
  }
}

package io.entrain.recordings;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import io.entrain.hdf5.Shapes;
import io.entrain.recordings.session.format.ArrayFiles;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.storage.ArrayFile;
import io.entrain.recordings.session.storage.NamedArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.DoublePredicate;
import java.util.stream.IntStream;

/**
 * Numbers by trial, step and channel, such as the inputs of a task.
 *
 * @param trials for each trial, {@code [step * channels + channel]}; not copied
 */
public record TrialArray(int steps, int channels, List<float[]> trials) {
  /** All numbers are in memory at once. */
  private static final long MAX_NUMBERS = 200_000_000;
  private static final int MAX_LISTED = 12;

  /** An array with one of these names is not taken for the other side of a task. */
  private static final String INPUTS = "inputs";
  private static final List<String> ROLES = List.of(INPUTS, "outputs", "wanted");

  /**
   * Reads the array with the name of an option from a file of NumPy, MATLAB or HDF5, or the only array that the file has. Its axes are
   * (trial, time, channel) or (trial, time), as the program that wrote it shows them.
   */
  public static TrialArray read(String option, Path path) {
    try {
      if (!Files.exists(path)) {
        throw new NoSuchFileException(path.toString());
      } else if (!ArrayFiles.hasArrays(path)) {
        throw new ConfigException("`%s` %s: must be a file with arrays: .npy, .npz, .mat or HDF5".formatted(option, path));
      }
      return ArrayFiles.read(path, new ReadingLog(), file -> of(choose(option, file)));
    } catch (IOException e) {
      throw IoFailures.reading(path, e);
    }
  }

  private static NamedArray choose(String name, ArrayFile file) throws IOException {
    List<NamedArray> all = NamedArray.of(file);
    List<NamedArray> named = all.stream().filter(array -> array.last().equals(name)).toList();
    List<NamedArray> candidates = !named.isEmpty() ? named : all.size() == 1 ? all : all.stream().filter(NamedArray::isTable).toList();
    if (candidates.size() != 1) {
      throw new DataFileException(
          file.path(), "has the arrays " + SafeText.list(all.stream().map(NamedArray::name).toList(), MAX_LISTED, SafeText::printable),
          "must have one that is called " + name + ", or only one array");
    }
    NamedArray chosen = candidates.getFirst();
    if (ROLES.contains(chosen.last()) && chosen.last().equals(INPUTS) != name.equals(INPUTS)) {
      throw new DataFileException(file.path(), "has only the array " + chosen.last(), "must have one that is called " + name);
    }
    return chosen.readable();
  }

  private static TrialArray of(NamedArray array) throws IOException {
    long[] shape = array.shape();
    String what = "array %s (%s)".formatted(SafeText.printable(array.name()), Shapes.describe(shape));
    if (!array.is(NamedArray.Form.NUMBERS) || shape.length < 2 || shape.length > 3 || array.length() == 0) {
      throw new DataFileException(array.file().path(), what, "must have numbers by trial, time and channel");
    } else if (array.length() > MAX_NUMBERS) {
      throw new DataFileException(array.file().path(), what, "must have at most " + MAX_NUMBERS + " numbers; give fewer trials");
    }
    List<String> axes = array.file().dimensions(array.name());
    for (int axis = 0; axis < axes.size(); axis++) {
      String label = axes.get(axis).toLowerCase(Locale.ROOT);
      if (label.startsWith("trial") && axis != 0 || label.startsWith("time") && axis != 1) {
        throw new DataFileException(
            array.file().path(), what + " has the axes " + SafeText.printable(String.join(", ", axes)), "must have trial, time, channel");
      }
    }
    double[] numbers = array.numbers();
    int size = (int) (numbers.length / shape[0]);
    List<float[]> trials = new ArrayList<>();
    for (int first = 0; first < numbers.length; first += size) {
      float[] trial = new float[size];
      for (int i = 0; i < size; i++) {
        trial[i] = (float) numbers[first + i];
      }
      trials.add(trial);
    }
    return new TrialArray((int) shape[1], size / (int) shape[1], trials);
  }

  /** Copies the value of an option, {@code [trial][step][channel]}. */
  public static TrialArray of(String option, float[][][] values) {
    int steps = values.length == 0 ? 0 : values[0].length;
    int channels = steps == 0 ? 0 : values[0][0].length;
    if (channels == 0
        || Arrays.stream(values).anyMatch(rows -> rows.length != steps || Arrays.stream(rows).anyMatch(row -> row.length != channels))) {
      throw new ConfigException("`" + option + "`: must have one or more trials, all with the same steps and channels");
    }
    return new TrialArray(steps, channels, Arrays.stream(values).map(rows -> {
      float[] trial = new float[steps * channels];
      IntStream.range(0, steps).forEach(step -> System.arraycopy(rows[step], 0, trial, step * channels, channels));
      return trial;
    }).toList());
  }

  /** The numbers of one trial, {@code [step][channel]}. */
  public float[][] rows(int trial) {
    return IntStream.range(0, steps).mapToObj(step -> Arrays.copyOfRange(trials.get(trial), step * channels, (step + 1) * channels))
        .toArray(float[][]::new);
  }

  public TrialArray select(int[] chosen) {
    return new TrialArray(steps, channels, IntStream.of(chosen).mapToObj(trials::get).toList());
  }

  /** The shape, for messages. */
  public String shape() {
    return "%d trials x %d steps x %d channels".formatted(trials.size(), steps, channels);
  }

  public void requireFinite(String option) {
    require(option, Double::isFinite, "must be a finite number");
  }

  /** Refuses the first number that breaks a rule, and names its place. */
  public void require(String option, DoublePredicate permitted, String rule) {
    for (int trial = 0; trial < trials.size(); trial++) {
      float[] values = trials.get(trial);
      for (int at = 0; at < values.length; at++) {
        if (!permitted.test(values[at])) {
          throw new ConfigException(
              "`%s`: has %s in trial %d, step %d, channel %d, counted from 1: %s"
                  .formatted(option, values[at], trial + 1, at / channels + 1, at % channels + 1, rule));
        }
      }
    }
  }
}

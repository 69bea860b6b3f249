package io.entrain.recordings;

import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.hdf5.Shapes;
import io.entrain.recordings.TargetSource.TimeAxis;
import io.entrain.recordings.session.format.StoredTables;
import io.entrain.recordings.session.format.StoredTables.Table;
import io.entrain.recordings.session.storage.AxisOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * The dataset with the recorded tables in a file. It has two axes, or three with the tasks first.
 *
 * @param what its name and shape, for messages
 * @param first the size of the first axis of a table, in C order
 */
record TableDataset(Path file, String what, Table values, long first, long last) {
  /**
   * Opens the chosen dataset. If the user chose none, it is the one that {@code entrain convert} names, or the only dataset with a table of
   * numbers; strings, single numbers and vectors do not count. (MATLAB writes them with two dimensions.) A vector counts if its size fits.
   *
   * @param targets whether the tables are to be learned, and not the rates of feed-forward neurons
   * @throws DataFileException if the dataset does not exist or has the wrong number of dimensions, or if there is not exactly one table
   */
  static TableDataset of(StoredTables file, Optional<String> chosen, boolean targets, Predicate<long[]> fits) {
    String name = chosen.or(() -> ConvertedRecording.targets(file.path())).orElseGet(() -> only(file, targets, fits));
    Table values = file.table(name);
    long[] shape = values.shape();
    String what = "dataset " + name + " (" + Shapes.describe(shape) + ")";
    if (!isTable(shape)) {
      throw new DataFileException(file.path(), what, "must have 2 dimensions (time and neurons) or 3 (conditions first)");
    }
    return new TableDataset(file.path(), what, values, shape[shape.length - 2], shape[shape.length - 1]);
  }

  private static String only(StoredTables file, boolean targets, Predicate<long[]> fits) {
    List<String> tables = file.names().stream().filter(name -> isTable(file.shape(name))).toList();
    if (tables.isEmpty()) {
      throw new DataFileException(file.path(), "no dataset of numbers with 2 or 3 dimensions", "the file has " + list(file, file.names()));
    }
    List<String> plausible = tables.stream().filter(name -> !AxisOrder.isVector(file.shape(name)) || fits.test(file.shape(name))).toList();
    List<String> candidates = plausible.isEmpty() ? tables : plausible;
    if (candidates.size() > 1) {
      throw new DataFileException(
          file.path(), "several datasets could be the " + (targets ? "targets" : "rates"),
          (targets ? "choose one with --dataset: " : "name one of them, as in FILE:/NAME: ") + list(file, candidates));
    }
    return candidates.getFirst();
  }

  private static boolean isTable(long[] shape) {
    return (shape.length == 2 || shape.length == 3) && LongStream.of(shape).allMatch(extent -> extent > 0);
  }

  private static String list(StoredTables file, List<String> names) {
    StringJoiner list = new StringJoiner(", ").setEmptyValue("no datasets");
    names.forEach(name -> list.add(name + " (" + (file.shape(name).length == 0 ? "not numeric" : Shapes.describe(file.shape(name))) + ")"));
    return list.toString();
  }

  /**
   * The time axis that the file names, or else the one that the user has chosen.
   *
   * @throws DataFileException if they differ, or if the last two axes are not those of time and neurons
   */
  Optional<TimeAxis> timeAxis(Optional<TimeAxis> chosen) {
    TableAxes axes = TableAxes.of(file, values);
    if (!axes.stated()) {
      return chosen;
    }
    String found = " has the axes " + SafeText.printable(String.join(",", values.axes()));
    TimeAxis named = axes.time() < axes.neuron() ? TimeAxis.FIRST : TimeAxis.LAST;
    if (Math.min(axes.time(), axes.neuron()) != values.shape().length - 2) {
      throw refusal(found, "must have time and neurons as its last two axes; save it as (conditions, time, neurons)");
    } else if (chosen.isPresent() && chosen.get() != named) {
      throw refusal(found + ", which contradicts --time-axis", "leave out this option");
    }
    return Optional.of(named);
  }

  DataFileException refusal(String found, String rule) {
    return new DataFileException(file, what + found, rule);
  }

  DataFileException openTimeAxis() {
    return refusal(" could have time on either axis", "choose one with --time-axis first or --time-axis last");
  }
}

package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.session.format.ArrayFiles;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.storage.NamedArray;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds a signal in a file, and reads its rows.
 *
 * @param wanted the kind as which they will be read, if that is known
 * @param notes receives what the user should know about the signal
 */
record SignalFile(SignalSource source, Path path, SignalWindows windows, Optional<SignalKind> wanted, Consumer<String> notes) {
  SignalCutter read() {
    try {
      SignalRows rows = ArrayFiles.hasArrays(path)
          ? ArrayFiles
              .read(path, new ReadingLog(), file -> source.part().isEmpty() ? ofWhole(NamedArray.of(file)) : ofPart(NamedArray.of(file)))
          : rows(AttributeCsv.read(path), "", source.part());
      return new SignalCutter(source, rows, windows);
    } catch (IOException e) {
      throw IoFailures.reading(path, e);
    }
  }

  private SignalRows rows(AttributeTable table, String group, String columns) {
    return new SignalTable(source, table, group, columns, windows, notes).rows(wanted);
  }

  private SignalRows rows(StoredSeries series) throws IOException {
    return new SignalArrays(source, series, windows, notes).rows(wanted);
  }

  /** A group of NWB stands for its values, for its times if it has none, or for its intervals. */
  private SignalRows ofPart(List<NamedArray> arrays) throws IOException {
    String part = source.part();
    for (String name : List.of(part, part + "/" + StoredSeries.DATA, part + "/" + StoredSeries.TIMESTAMPS)) {
      Optional<NamedArray> found = find(arrays, name);
      if (found.isPresent()) {
        return rows(new StoredSeries(found.get(), groupOf(found.get(), arrays)));
      }
    }
    String columns = part.contains(",") ? part.substring(part.lastIndexOf('/') + 1) : "";
    String prefix = columns.isEmpty() ? part + "/" : part.substring(0, part.length() - columns.length());
    for (String name : columns.isEmpty() ? List.of("start_time", "start") : List.of(columns.split(",", -1)[0].strip())) {
      Optional<NamedArray> first = find(arrays, prefix + name);
      if (first.isPresent() && (!columns.isEmpty() || StoredSeries.hasIntervals(groupOf(first.get(), arrays)))) {
        List<NamedArray> group = PynappleParts.of(groupOf(first.get(), arrays)).content();
        return rows(StoredTable.of(group, (int) first.get().length()), prefix, columns);
      }
    }
    throw source.refusal(
        "must be a column of the trials, a file, or one of the arrays of " + path + ": " + SafeText.list(arrays, 20, NamedArray::name));
  }

  /** All arrays must belong to the signal: they are one array and perhaps its times, or the columns of a table. */
  private SignalRows ofWhole(List<NamedArray> all) throws IOException {
    PynappleParts parts = PynappleParts.of(all);
    if (parts.hasColumnsOfIntervals()) {
      throw source.refusal(
          "has intervals with metadata, which are not read from a file of pynapple. Pass what pynapple.load_file returns to the Python "
              + "client, or save its as_dataframe() as a CSV file; for the intervals alone, give FILE:start,end");
    }
    List<NamedArray> arrays = parts.content().stream().filter(each -> all.size() == 1 || !StoredSeries.isDescription(each)).toList();
    for (NamedArray array : arrays.size() <= 2 ? arrays : List.<NamedArray>of()) {
      StoredSeries series = new StoredSeries(array, groupOf(array, all));
      if (arrays.size() == 1 || series.times().isPresent() && !StoredSeries.qualifiesTimes(array)) {
        return rows(series);
      }
    }
    if (!arrays.isEmpty() && arrays.stream()
        .allMatch(
            each -> each.isVector() && each.length() == arrays.getFirst().length() && each.group().equals(arrays.getFirst().group()))) {
      AttributeTable table = StoredTable.of(arrays, (int) arrays.getFirst().length());
      if (!SignalTable.timeColumns(table).isEmpty()) {
        return rows(table, "", "");
      }
    }
    throw source.refusal(
        "the arrays of " + path + " do not make one signal; name the one to use, as in FILE:ARRAY: "
            + SafeText.list(arrays, 20, NamedArray::name));
  }

  /** The array with this name, or whose path ends so. */
  private Optional<NamedArray> find(List<NamedArray> arrays, String name) {
    List<NamedArray> exact = arrays.stream().filter(each -> each.name().equals(name) || each.name().equals("/" + name)).toList();
    List<NamedArray> found = exact.isEmpty() ? arrays.stream().filter(each -> each.name().endsWith("/" + name)).toList() : exact;
    if (found.size() > 1) {
      throw source.refusal("may be any of these; give its whole path: " + SafeText.list(found, 5, NamedArray::name));
    }
    return found.stream().findFirst();
  }

  private static List<NamedArray> groupOf(NamedArray array, List<NamedArray> arrays) {
    return arrays.stream().filter(each -> each.group().equals(array.group())).toList();
  }
}

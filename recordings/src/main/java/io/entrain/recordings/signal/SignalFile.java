package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.format.ArrayFiles;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.TimeScale;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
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
          ? ArrayFiles.read(path, new ReadingLog(), file -> rows(NamedArray.of(file)))
          : rows(AttributeCsv.read(path), "", source.part());
      return new SignalCutter(source, rows, windows);
    } catch (IOException e) {
      throw IoFailures.reading(path, e);
    }
  }

  private SignalRows rows(AttributeTable table, String group, String columns) {
    return new SignalTable(source, table, group, columns, windows, notes).rows(wanted);
  }

  /** A group of NWB or a file of pynapple stands for its values, for its times if it has none, or for its intervals. */
  private SignalRows rows(List<NamedArray> arrays) throws IOException {
    String part = source.part();
    for (String name : part.isEmpty()
        ? List.of("d", "t")
        : List.of(part, part + "/" + StoredSeries.DATA, part + "/" + StoredSeries.TIMESTAMPS)) {
      Optional<NamedArray> found = find(arrays, name);
      if (found.isPresent()) {
        return new SignalArrays(source, new StoredSeries(found.get(), groupOf(found.get(), arrays)), windows, notes).rows(wanted);
      }
    }
    if (part.isEmpty() && arrays.size() == 1) {
      return new SignalArrays(source, new StoredSeries(arrays.getFirst(), arrays), windows, notes).rows(wanted);
    }
    String columns = part.contains(",") ? part.substring(part.lastIndexOf('/') + 1) : "";
    String prefix = part.isEmpty() ? "" : columns.isEmpty() ? part + "/" : part.substring(0, part.length() - columns.length());
    for (String name : columns.isEmpty() ? List.of("start_time", "start") : List.of(columns.split(",", -1)[0].strip())) {
      Optional<NamedArray> first = find(arrays, prefix + name).filter(each -> !part.isEmpty() || each.group().length() <= 1);
      if (first.isPresent() && (!columns.isEmpty() || StoredSeries.hasIntervals(groupOf(first.get(), arrays)))) {
        return rows(table(first.get(), groupOf(first.get(), arrays)), prefix, columns);
      }
    }
    throw source.refusal(
        "must be a column of the trials, a file, or one of the arrays of " + path + ": " + SafeText.list(arrays, 20, NamedArray::name));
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

  /** The vectors of a group that are as long as one of them, without the bookkeeping of NWB and pynapple. */
  private static AttributeTable table(NamedArray first, List<NamedArray> group) throws IOException {
    List<String> names = group.stream().map(NamedArray::last).toList();
    AttributeTable table = AttributeTable.ofRows((int) first.length());
    for (NamedArray array : group) {
      String name = array.last();
      boolean ragged = names.contains(name + "_index") || name.endsWith("_index") && names.contains(name.replaceFirst("_index$", ""));
      boolean ofPynapple = name.equals("type") && array.length() == 1 && array.texts()[0].equals("IntervalSet");
      if (array.isVector() && array.length() == first.length() && !name.equals("id") && !ragged && !ofPynapple) {
        double factor = TimeScale.unit(array) / Spelling.secondsPerUnit(name, 1);
        boolean times = Meaning.BIN_TIME.fits(name) || Meaning.BEGINNING_OF_TRIAL.fits(name) || Meaning.END_OF_TRIAL.fits(name);
        table = times && !Double.isNaN(factor)
            ? table.with(name, Arrays.stream(array.numbers()).map(time -> factor * time).toArray())
            : table.with(name, array.texts());
      }
    }
    return table;
  }
}

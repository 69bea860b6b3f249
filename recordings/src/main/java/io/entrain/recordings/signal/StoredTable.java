package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.TimeScale;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes a table of the vectors in a group of a file. */
final class StoredTable {
  private static final String INDEX = "_index";

  /** With these, NWB numbers the rows, and lists the series that an interval concerns. */
  private static final Set<String> BOOKKEEPING = Set.of("id", "timeseries", "timeseries" + INDEX);

  private StoredTable() {}

  /** The columns that have so many rows. */
  static AttributeTable of(List<NamedArray> group, int rows) throws IOException {
    List<String> names = group.stream().map(NamedArray::last).toList();
    AttributeTable table = AttributeTable.ofRows(rows);
    for (NamedArray array : group) {
      String name = array.last();
      Optional<NamedArray> ends = new StoredSeries(array, group).beside(name + INDEX);
      boolean isIndex = name.endsWith(INDEX) && names.contains(name.substring(0, name.length() - INDEX.length()));
      if (!array.isVector() || ends.orElse(array).length() != rows || isIndex || BOOKKEEPING.contains(name)) {
        continue;
      }
      double factor = TimeScale.unit(array) / Spelling.secondsPerUnit(name, 1);
      boolean times = Meaning.BIN_TIME.fits(name) || Meaning.BEGINNING_OF_TRIAL.fits(name) || Meaning.END_OF_TRIAL.fits(name);
      table = times && !Double.isNaN(factor) && ends.isEmpty()
          ? table.with(name, Arrays.stream(array.numbers()).map(time -> factor * time).toArray())
          : table.with(name, ends.isPresent() ? joined(array, ends.get()) : array.texts());
    }
    return table;
  }

  /** A column of NWB with several values in a row, such as its tags. {@code ends}: where those of each row end. */
  private static String[] joined(NamedArray column, NamedArray ends) throws IOException {
    List<String> values = List.of(column.texts());
    double[] to = ends.numbers();
    String[] cells = new String[to.length];
    for (int row = 0; row < to.length; row++) {
      int from = row == 0 ? 0 : (int) to[row - 1];
      if (!(to[row] >= from && to[row] <= values.size())) {
        throw new DataFileException(ends.file().path(), ends.name(), "must ascend to the number of values, " + values.size());
      }
      cells[row] = String.join(" ", values.subList(from, (int) to[row]));
    }
    return cells;
  }
}

package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.AxisOrder;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A table of an NWB file: a group with a dataset for each column. If a column has several values in a row, another dataset says where those
 * of each row end.
 *
 * @param group path of the group, with a slash at its end
 */
record NwbTable(Hdf5Arrays arrays, String group) {
  private static final String INDEX = "_index";

  /** Type of the datasets that say where the values of each row end. */
  private static final String INDEX_TYPE = "VectorIndex";

  /** Columns that are never attributes. */
  private static final Set<String> SKIPPED =
      Set.of(
          "spike_times", "obs_intervals", "electrodes", "electrode_group", "waveform_mean", "waveform_sd", "waveforms", "spike_amplitudes",
          "timeseries", "tags", NwbObservation.GOOD_TRIALS);

  boolean has(String column) {
    return arrays.has(group + column);
  }

  boolean hasNumbers(String column) {
    return has(column) && arrays.isPlain(group + column);
  }

  double[] numbers(String column) {
    return arrays.numbers(group + column);
  }

  List<String> texts(String column) {
    return List.of(arrays.texts(group + column));
  }

  /** Whether the numbers of a column are rows of another table. Files without types have only the names. */
  boolean hasRowsOfTable(String column) {
    return arrays.attribute(group + column, "neurodata_type").map("DynamicTableRegion"::equals).orElse(true);
  }

  /** Where the values of each row begin in a column with several values in a row; one more than rows. */
  int[] offsets(String column, int values) {
    double[] ends = numbers(column + INDEX);
    int[] offsets = new int[ends.length + 1];
    for (int row = 0; row < ends.length; row++) {
      if (!(ends[row] >= offsets[row] && ends[row] <= values)) {
        throw new DataFileException(
            arrays.path(), "dataset " + group + column + INDEX + " has " + AttributeTable.cell(ends[row]) + " in row " + row
                + " (counted from 0)",
            "must ascend to the number of values, " + values);
      }
      offsets[row + 1] = (int) ends[row];
    }
    return offsets;
  }

  boolean hasOffsets(String column) {
    return has(column + INDEX);
  }

  /** Whether a dataset says where the values of another column end. Files without types have only the names. */
  private boolean isIndex(String name) {
    Optional<String> type = arrays.has(name) ? arrays.attribute(name, "neurodata_type") : Optional.empty();
    return type.map(INDEX_TYPE::equals).orElse(name.endsWith(INDEX) && arrays.has(name.substring(0, name.length() - INDEX.length())));
  }

  /** The columns that have one value in each row. Others are noted. */
  AttributeTable columns(int rows, Role role, ReadingLog log) {
    AttributeTable table = AttributeTable.ofRows(rows);
    List<String> several = new ArrayList<>();
    for (String name : arrays.names()) {
      String column = name.startsWith(group) ? name.substring(group.length()) : "/";
      if (column.contains("/") || SKIPPED.contains(column) || isIndex(name)) {
        continue;
      }
      try {
        long values = AxisOrder.size(arrays.shape(name));
        if (arrays.has(name + INDEX) && isIndex(name + INDEX) || arrays.isList(name) || values != rows && arrays.shape(name).length != 1) {
          several.add(column);
          log.ignore(List.of(name), "it has several values in a row");
        } else if (values == rows) {
          table = table.with(column, arrays.texts(name));
          log.use(name, role);
        } else {
          log.leaveOut(name, "it has " + values + " values for " + rows + " rows");
        }
      } catch (DataFileException e) {
        log.leaveOut(name, e.rule());
      }
    }
    if (!several.isEmpty()) {
      log.note("columns of " + group.replaceFirst("/$", "") + " with several values in a row are not used: " + String.join(", ", several));
    }
    return table;
  }
}

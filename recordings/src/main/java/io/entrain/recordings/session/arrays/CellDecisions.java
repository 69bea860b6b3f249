package io.entrain.recordings.session.arrays;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.bins.ImagingTraces;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import io.entrain.recordings.session.storage.NamedArray;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Finds the arrays that say which imaged regions are cells: beside their traces, or in the table of regions of an NWB file. */
final class CellDecisions {
  private CellDecisions() {}

  /** Returns the units with a column for each such array. Of the two columns of suite2p, the first one has the decision. */
  static AttributeTable added(AttributeTable units, NamedArray traces, List<NamedArray> arrays, ReadingLog log) throws IOException {
    String rois = traces.group() + "rois";
    Optional<String> table = traces.file() instanceof Hdf5Arrays file && ImagingTraces.isSeries(traces.name(), file.names())
        ? file.tableOf(rois)
        : Optional.empty();
    AttributeTable described = units;
    for (NamedArray array : arrays) {
      if (array.refusal().isPresent() || !array.group().equals(table.orElse(traces.group()))
          || !Meaning.ACCEPTED.fits(array.last()) && !Meaning.REJECTED.fits(array.last())) {
        continue;
      }
      int stride = array.shape().length == 2 && array.shape()[1] == 2 ? 2 : 1;
      String[] cells = array.texts();
      int[] rows = table.isPresent()
          ? Arrays.stream(traces.file().numbers(rois)).mapToInt(row -> (int) row).toArray()
          : Indices.all(cells.length / stride);
      if (rows.length == units.rows() && Arrays.stream(rows).allMatch(row -> row >= 0 && row < cells.length / stride)) {
        described = described.withTexts(array.last(), unit -> cells[stride * rows[unit]]);
        log.use(array.name(), Role.UNIT_COLUMN);
      } else if (table.isPresent()) {
        throw new DataFileException(
            traces.file().path(), "dataset " + rois, "must have a row of " + table.get() + " for each of the " + units.rows() + " traces");
      }
    }
    return described;
  }
}

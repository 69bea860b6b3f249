package io.entrain.recordings.session.arrays;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NamedArray.Form;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What a file of pynapple has besides its activity: a time support, the names of its columns, and pickled metadata. */
public record PynappleFile(Map<String, NamedArray> arrays) {
  private static final Set<String> TYPES = Set.of("TsGroup", "TsdFrame", "TsdTensor", "IntervalSet");

  /** Empty if another program wrote the file. Notes that the metadata are not read. */
  public static Optional<PynappleFile> of(List<NamedArray> all, ReadingLog log) throws IOException {
    Map<String, NamedArray> arrays = all.stream().collect(Collectors.toMap(NamedArray::name, array -> array, (first, _) -> first));
    NamedArray type = arrays.get("type");
    if (type == null || !type.is(Form.TEXTS) || type.length() != 1 || !TYPES.contains(type.texts()[0])
        || !arrays.keySet().containsAll(List.of("start", "end"))) {
      return Optional.empty();
    }
    if (arrays.containsKey("_metadata")) {
      log.leaveOut(
          "_metadata",
          "pynapple pickles areas, events and conditions, and pickles can run code; if " + type.file().path().getFileName()
              + " has any, pass what pynapple.load_file returns to the Python client");
    }
    return Optional.of(new PynappleFile(arrays));
  }

  /** The beginning and the end of each interval in which the units were observed, s. */
  double[][] timeSupport() throws IOException {
    double[] starts = Objects.requireNonNull(arrays.get("start")).numbers();
    double[] ends = Objects.requireNonNull(arrays.get("end")).numbers();
    return IntStream.range(0, starts.length).mapToObj(i -> new double[] {starts[i], ends[i]}).toArray(double[][]::new);
  }

  /** The units of binned activity with the names of its columns, if it has them. */
  AttributeTable named(AttributeTable units, ReadingLog log) throws IOException {
    NamedArray columns = arrays.get("columns");
    if (columns == null || !columns.isVector() || columns.length() != units.rows()) {
      return units;
    }
    log.use(columns.name(), Role.UNIT_COLUMN);
    return units.with("id", columns.texts());
  }
}

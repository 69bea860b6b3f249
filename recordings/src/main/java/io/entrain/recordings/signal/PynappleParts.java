package io.entrain.recordings.signal;

import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NumpyArchive;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells the content of a file of pynapple from its bookkeeping.
 *
 * @param type the class that was saved; empty if another program wrote the file
 */
record PynappleParts(List<NamedArray> arrays, String type) {
  private static final String TYPE = "type";
  private static final String METADATA = "_metadata";
  private static final String INTERVALS = "IntervalSet";
  private static final Set<String> OF_SERIES = Set.of(TYPE, METADATA, "start", "end", "index", "keys");
  private static final Map<String, Set<String>> BOOKKEEPING =
      Map.of(INTERVALS, Set.of(TYPE, METADATA), "Ts", OF_SERIES, "Tsd", OF_SERIES, "TsdFrame", OF_SERIES, "TsGroup", OF_SERIES);

  /** The end of a pickled array whose only element is an empty dictionary. The pickle is not loaded, because that could run code. */
  private static final Pattern EMPTY_PICKLE = Pattern.compile("(?s)\\}(?:q.|\\x94)at(?:q.|\\x94)b\\.\\z");
  private static final int MAX_EMPTY_BYTES = 1024;

  static PynappleParts of(List<NamedArray> arrays) throws IOException {
    for (NamedArray array : arrays) {
      if (array.last().equals(TYPE) && array.is(NamedArray.Form.TEXTS) && array.length() == 1) {
        return new PynappleParts(arrays, array.texts()[0]);
      }
    }
    return new PynappleParts(arrays, "");
  }

  List<NamedArray> content() {
    return arrays.stream().filter(array -> !BOOKKEEPING.getOrDefault(type, Set.of()).contains(array.last())).toList();
  }

  /** Whether intervals have further columns, which pynapple saves as JSON or as a pickle. */
  boolean hasColumnsOfIntervals() throws IOException {
    for (NamedArray array : arrays) {
      if (type.equals(INTERVALS) && array.name().replaceFirst("^/", "").equals(METADATA)) {
        return array.is(NamedArray.Form.TEXTS) ? !List.of(array.texts()).equals(List.of("{}")) : !isEmptyPickle(array);
      }
    }
    return false;
  }

  private static boolean isEmptyPickle(NamedArray array) throws IOException {
    if (!(array.file() instanceof NumpyArchive archive)) {
      return false;
    }
    try (InputStream in = archive.zip().getInputStream(archive.zip().getEntry(METADATA + ".npy"))) {
      return EMPTY_PICKLE.matcher(new String(in.readNBytes(MAX_EMPTY_BYTES), StandardCharsets.ISO_8859_1)).find();
    }
  }
}

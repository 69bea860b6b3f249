package io.entrain.session.format;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.session.Trials;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.Role;
import io.entrain.session.storage.NumberGrid;
import io.entrain.session.storage.NumpyArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of one object in a folder of the ALF convention, by attribute. Names are {@code
 * _namespace_object.attribute_timescale.extra.npy}; only object, attribute and extension are always there. Extra parts such as {@code
 * part1} divide an array. Folders such as {@code #2024-05-06#} contain revisions, of which the newest is read.
 */
record AlfFiles(Path folder, String object, Map<String, List<Path>> files) {
  static final String INTERVALS = "intervals";

  private static final Pattern NAME =
      Pattern.compile("(?:_[a-zA-Z0-9]+_)?(spikes|clusters|channels|trials)\\.(\\w+)((?:\\.[\\w-]+)*)\\.(npy|tsv|csv|pqt)");
  private static final Pattern REVISION = Pattern.compile("#.+#");

  /** The end of a name that says which part of an array a file has. */
  private static final Pattern PART = Pattern.compile("(.*?)(\\d{1,9})");

  /** Reads the names of the files. */
  static AlfFiles of(Path folder, String object) throws IOException {
    AlfFiles found = new AlfFiles(folder, object, new TreeMap<>());
    for (Path revision : revisions(folder)) {
      found.add(revision);
    }
    return found;
  }

  static boolean isRevision(Path folder) {
    return folder.getFileName() != null && REVISION.matcher(folder.getFileName().toString()).matches();
  }

  static boolean isSpikeTimes(Path file) {
    Matcher name = NAME.matcher(file.getFileName().toString());
    return name.matches() && name.group(1).equals("spikes") && name.group(2).matches("times(_.+)?");
  }

  /** A folder after those of its revisions, the newest first. */
  private static List<Path> revisions(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> newest = files.filter(file -> isRevision(file) && Files.isDirectory(file)).sorted(Comparator.reverseOrder()).toList();
      return Stream.concat(newest.stream(), Stream.of(folder)).toList();
    }
  }

  private void add(Path revision) throws IOException {
    Map<String, List<Path>> own = new TreeMap<>();
    try (Stream<Path> all = Files.list(revision)) {
      for (Path file : all.sorted().toList()) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        if (name.matches() && name.group(1).equals(object)) {
          Path table = file.resolveSibling(file.getFileName().toString().replaceFirst("pqt$", "csv"));
          if (!name.group(4).equals("pqt") || !Files.exists(table)) {
            own.computeIfAbsent(name.group(2), _ -> new ArrayList<>()).add(file);
          }
        }
      }
    }
    own.forEach((attribute, found) -> files.putIfAbsent(attribute, parts(found)));
  }

  /** The files of an attribute in the order of their parts; one without extra parts alone, if there is one. */
  private static List<Path> parts(List<Path> files) {
    Optional<Path> whole = files.stream().filter(file -> extra(file).isEmpty()).findFirst();
    return whole.map(List::of).orElseGet(() -> files.stream().sorted(Comparator.comparingDouble(AlfFiles::part)).toList());
  }

  private static String extra(Path file) {
    Matcher name = NAME.matcher(file.getFileName().toString());
    return name.matches() ? name.group(3) : "";
  }

  private static double part(Path file) {
    Matcher part = PART.matcher(extra(file));
    return part.matches() ? Double.parseDouble(part.group(2)) : 0;
  }

  /** An attribute on the common clock, or else on another one, which the end of its name says, as in {@code times_ephysClock}. */
  Optional<String> attribute(String name) {
    return files.containsKey(name)
        ? Optional.of(name)
        : files.keySet().stream().filter(attribute -> attribute.matches(name + "_[a-zA-Z].*")).findFirst();
  }

  /**
   * The array of an attribute, joined if it has several parts.
   *
   * @throws DataFileException if there are several files that are no parts of one array
   */
  NumpyArray read(String attribute, ReadingLog log) {
    List<Path> parts = files.getOrDefault(attribute, List.of());
    long kinds = parts.stream().map(file -> extra(file).replaceFirst("\\d+$", "")).distinct().count();
    if (parts.size() > 1 && kinds > 1) {
      throw new DataFileException(
          folder, "has several files with " + object + "." + attribute, "must have one, or numbered parts of one: " + parts);
    }
    List<NumpyArray> arrays = parts.stream().map(file -> NumpyArray.read(log.read(file))).toList();
    return arrays.size() == 1 ? arrays.getFirst() : NumpyArray.joined(arrays);
  }

  /** Reads all attributes that have one value for each element; the result has the columns of each file. */
  Map<String, AttributeTable> columns(ReadingLog log) {
    Map<String, AttributeTable> columns = new TreeMap<>();
    files.forEach((attribute, parts) -> {
      String name = parts.getFirst().getFileName().toString();
      if (attribute.startsWith("waveforms") || attribute.startsWith("template")) {
        log.ignore(names(attribute), "it has several values for each of the " + object);
        return;
      }
      try {
        boolean array = parts.getFirst().toString().endsWith(".npy");
        AttributeTable column = array ? column(attribute, read(attribute, log)) : AttributeCsv.read(log.read(parts.getFirst()), log::note);
        if (column.columns().isEmpty()) {
          log.ignore(names(attribute), "it has several values for each of the " + object);
        } else {
          columns.put(name, column);
          use(attribute, object.equals("trials") ? Role.TRIAL_COLUMN : Role.UNIT_COLUMN, log);
        }
      } catch (DataFileException e) {
        log.leaveOut(name, e.what() + ": " + e.rule());
      }
    });
    return columns;
  }

  private List<String> names(String attribute) {
    return files.getOrDefault(attribute, List.of()).stream().map(file -> file.getFileName().toString()).toList();
  }

  void use(String attribute, Role role, ReadingLog log) {
    names(attribute).forEach(name -> log.use(name, role));
  }

  /** An array with one value for each element, or with intervals on the common clock; no columns if it is another one. */
  private AttributeTable column(String name, NumpyArray array) {
    int rows = array.shape().length == 0 ? 1 : (int) array.shape()[0];
    if (array.length() == rows) {
      return AttributeTable.ofRows(rows).with(name, array.texts());
    }
    return name.equals(INTERVALS) ? intervals(array) : AttributeTable.ofRows(0);
  }

  /** The beginnings and ends in an array with two columns; no columns if it is another one. */
  static AttributeTable intervals(NumpyArray array) {
    if (array.shape().length == 2 && array.shape()[1] == 2) {
      NumberGrid times = new NumberGrid(array.shape(), array.numbers());
      return AttributeTable.ofRows(times.rows()).with(Trials.START, times.column(0)).with(Trials.STOP, times.column(1));
    }
    return AttributeTable.ofRows(0);
  }
}

package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.NumberGrid;
import io.entrain.recordings.session.storage.NumpyArray;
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

  /** Reads the names of the files. */
  static AlfFiles of(Path folder, String object) {
    Map<String, List<Path>> files = new TreeMap<>(filesIn(folder, object));
    for (Path revision : SessionFolder.content(folder)) {
      if (isRevision(revision) && Files.isDirectory(revision)) {
        files.putAll(filesIn(revision, object));
      }
    }
    return new AlfFiles(folder, object, files);
  }

  static boolean isRevision(Path folder) {
    return folder.getFileName() != null && REVISION.matcher(folder.getFileName().toString()).matches();
  }

  static boolean isSpikeTimes(Path file) {
    Matcher name = NAME.matcher(file.getFileName().toString());
    return name.matches() && name.group(1).equals("spikes") && name.group(2).matches("times(_.+)?");
  }

  /** The files of each attribute in the order of their parts; one without extra parts alone, if there is one. */
  private static Map<String, List<Path>> filesIn(Path folder, String object) {
    Map<String, List<Path>> files = new TreeMap<>();
    for (String file : Directories.names(folder)) {
      Matcher name = NAME.matcher(file);
      boolean savedAsCsv = file.endsWith("pqt") && Files.exists(folder.resolve(file.replaceFirst("pqt$", "csv")));
      if (name.matches() && name.group(1).equals(object) && !savedAsCsv) {
        files.computeIfAbsent(name.group(2), _ -> new ArrayList<>()).add(folder.resolve(file));
      }
    }
    files.replaceAll(
        (_, parts) -> parts.stream().filter(file -> extra(file).isEmpty()).findFirst().map(List::of)
            .orElseGet(() -> parts.stream().sorted(Comparator.comparingDouble(AlfFiles::part)).toList()));
    return files;
  }

  private static String extra(Path file) {
    return NAME.matcher(file.getFileName().toString()).replaceFirst("$3");
  }

  /** The number at the end of the extra parts of a name; 0 if there is none. */
  private static double part(Path file) {
    return Double.parseDouble("0" + extra(file).replaceFirst("^.*\\D", ""));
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
      try {
        AttributeTable column = column(attribute, parts.getFirst(), log);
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

  /** A table, an array with one value for each element, or intervals on the common clock; no columns if it is something else. */
  private AttributeTable column(String name, Path file, ReadingLog log) {
    if (name.startsWith("waveforms") || name.startsWith("template")) {
      return AttributeTable.ofRows(0);
    } else if (!file.toString().endsWith(".npy")) {
      return AttributeCsv.read(log.read(file), log::note);
    }
    NumpyArray array = read(name, log);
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

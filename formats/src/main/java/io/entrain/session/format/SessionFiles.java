package io.entrain.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.session.Recording;
import io.entrain.session.SimultaneousRecordings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.StreamSupport;

/** The files or folders of one session, in any formats. Each has some of its units, and perhaps only one. */
public record SessionFiles(List<Source> sources) implements RecordingFormat {
  /** The column of the units with the name of their source, if there are several. */
  private static final String SOURCE = "source";

  /** A file or folder. {@code attributes}: what holds for all of its units, such as the area, in a table with one row. */
  public record Source(Path path, AttributeTable attributes) {}

  /** Short and distinct names of files or folders: without the folders that all have in common, and if possible without extensions. */
  public static List<String> names(List<Path> paths) {
    List<List<String>> all = paths.stream()
        .map(path -> StreamSupport.stream(path.toAbsolutePath().normalize().spliterator(), false).map(Path::toString).toList()).toList();
    while (all.stream().allMatch(path -> path.size() > 1) && all.stream().map(List::getFirst).distinct().count() == 1) {
      all = all.stream().map(path -> path.subList(1, path.size())).toList();
    }
    while (all.stream().allMatch(path -> path.size() > 1) && all.stream().map(List::getLast).distinct().count() == 1) {
      all = all.stream().map(path -> path.subList(0, path.size() - 1)).toList();
    }
    List<String> names = all.stream().map(path -> String.join("/", path)).toList();
    List<String> stems = names.stream().map(name -> name.replaceFirst("(?<=.)\\.[a-zA-Z]\\w*$", "")).toList();
    return Set.copyOf(stems).size() == stems.size() ? stems : names;
  }

  @Override
  public String name() {
    Path first = sources.getFirst().path;
    return RecordingFormat.of(first).nameOf(first);
  }

  @Override
  public boolean recognises(Path source) {
    return sources.getFirst().path.equals(source);
  }

  @Override
  public Recording read(Path first, ReadingOptions options, ReadingLog log) throws IOException {
    List<String> names = names(sources.stream().map(Source::path).toList());
    List<Recording> parts = new ArrayList<>();
    for (int i = 0; i < sources.size(); i++) {
      Recording part = readOne(sources.get(i).path, options, log);
      AttributeTable units = sources.size() == 1 ? part.units() : named(part.units(), names.get(i));
      AttributeTable attributes = sources.get(i).attributes;
      for (String column : attributes.columns()) {
        units = attributes.text(column, 0).isEmpty() && units.has(column) ? units : units.withConstant(column, attributes.text(column, 0));
      }
      parts.add(part.withUnits(AreaColumn.added(units)));
    }
    return parts.size() == 1 ? parts.getFirst() : SimultaneousRecordings.join(parts, names);
  }

  private Recording readOne(Path path, ReadingOptions options, ReadingLog log) throws IOException {
    ReadingLog own = new ReadingLog();
    try {
      RecordingFormat format = RecordingFormat.of(path);
      return SingleUnitFile.read(path, options, log).orElseGet(() -> format.open(path, options, own));
    } catch (ConfigException e) {
      throw recognises(path) ? e : new ConfigException("its source " + path + ": " + e.getMessage(), e);
    } finally {
      log.addAll(own);
      log.assume(own.assumed());
      own.doubt().ifPresent(log::doubt);
    }
  }

  /** A unit is named by its source, and by its own id if the source has several. */
  private static AttributeTable named(AttributeTable units, String source) {
    String[] ids = new String[units.rows()];
    Arrays.setAll(ids, unit -> ids.length == 1 ? source : source + "-" + units.textOr("id", unit, Integer.toString(unit + 1)));
    return (units.has(SOURCE) ? units : units.withConstant(SOURCE, source)).with("id", ids);
  }
}

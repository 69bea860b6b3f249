package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.reading.AreaColumn;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.SourceOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;

/**
 * One of several files or folders of a study, with its own reading options.
 *
 * @param attributes what holds for all of its units, such as the area, in a table with one row
 * @param own the options that are given for this source alone
 * @param values the values of these options
 */
public record SourceFile(Path path, AttributeTable attributes, Set<SourceOption> own, ReadingOptions values) {
  /** Short and distinct names of sources. Those in the same file are told apart by their datasets. */
  public static List<String> namesOf(List<SourceFile> sources) {
    List<Path> paths = sources.stream().map(SourceFile::path).distinct().toList();
    List<String> names = names(paths);
    return paths.size() == sources.size()
        ? names
        : sources.stream().map(each -> names.get(paths.indexOf(each.path)) + each.values.dataset().map("-"::concat).orElse("")).toList();
  }

  /** Short and distinct names of files or folders: without the folders that all have in common, and if possible without extensions. */
  private static List<String> names(List<Path> paths) {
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

  /** Returns the options of all sources with those of this one in their place. */
  public ReadingOptions over(ReadingOptions common) {
    ReadingOptions options = common;
    for (SourceOption option : own) {
      options = option.copy(values, options);
    }
    return options;
  }

  /** Reads the source to find out whether it states something else than an option does. */
  public boolean contradicts(SourceOption option, ReadingOptions common) {
    return attempt(over(common)).log.contradictions().containsKey(option);
  }

  /** Reads the source to find out whether it has the dataset that is given for it alone. */
  public boolean hasOwnDataset(ReadingOptions common) {
    return own.contains(SourceOption.DATASET) && attempt(over(common)).log.isDatasetFound();
  }

  /** {@code result}: returns the recording, or throws what prevented reading it. */
  private record Attempt(Supplier<Recording> result, ReadingLog log, boolean lacksData) {}

  private Attempt attempt(ReadingOptions options) {
    ReadingLog log = new ReadingLog();
    try {
      Recording recording = SingleUnitFile.read(path, options, log).orElseGet(() -> RecordingFormat.of(path).open(path, options, log));
      return new Attempt(() -> recording, log, false);
    } catch (ConfigException | DataFileException e) {
      return new Attempt(() -> {
        throw e;
      }, log, e instanceof DataFileException);
    } catch (IOException e) {
      throw IoFailures.reading(path, e);
    }
  }

  /**
   * Reads the source. A common option applies only if the source does not state something else.
   *
   * @param overrides whether a common option applies all the same
   * @param namesDatasets whether any source of the study has its own dataset, so that a missing one is a mistake
   */
  Recording read(ReadingOptions common, Predicate<SourceOption> overrides, BooleanSupplier namesDatasets, ReadingLog log) {
    ReadingOptions options = over(common);
    Attempt attempt = attempt(options);
    for (SourceOption option : SourceOption.values()) {
      String stated = attempt.log.contradictions().get(option);
      // A table may list the sampling rate of a rig whose times are in seconds already.
      if (stated != null && (own.contains(option) ? stated.equals(ReadingOptions.NO_SAMPLES) : !overrides.test(option))) {
        log.note("%s does not apply to %s, which has %s".formatted(option.flag(), path.getFileName(), stated));
        options = option.removeFrom(options);
        attempt = attempt(options);
      }
    }
    if (attempt.lacksData && own.contains(SourceOption.DATASET) && !namesDatasets.getAsBoolean()) {
      attempt = withoutOwnDataset(SourceOption.DATASET.copy(common, options), log).orElse(attempt);
    }
    log.addSource(attempt.log);
    Recording recording = attempt.result.get();
    double offsetS = options.trials().clockOffsetS() - common.trials().clockOffsetS();
    return described(offsetS == 0 ? recording : recording.shifted(offsetS));
  }

  /** A column {@code dataset} may also name the study from which a source comes. */
  private Optional<Attempt> withoutOwnDataset(ReadingOptions options, ReadingLog log) {
    log.note(
        Note.doubt(
            "%s has no activity called %s, so the column dataset only describes its units"
                .formatted(path.getFileName(), SafeText.quoted(values.dataset().orElseThrow()))));
    return Optional.of(attempt(options)).filter(attempt -> !attempt.lacksData);
  }

  private Recording described(Recording recording) {
    AttributeTable units = recording.units();
    for (String column : attributes.columns()) {
      String text = attributes.text(column, 0);
      boolean namesColumns = column.equalsIgnoreCase(SourceOption.UNIT_ID.column()) && units.rows() > 1;
      if (!namesColumns && !(text.isEmpty() && units.has(column))) {
        units = units.withConstant(column, text);
      }
    }
    return recording.withUnits(AreaColumn.added(units));
  }
}

package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.format.RecordingFormat;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Names the command that converts a recording, for users who give the recording itself to a command that needs a converted one. */
public final class ConversionAdvice {
  private static final int MOST_CONDITIONS = 4;

  /** Share of the trials in which an event must have happened. */
  private static final double MOST = 0.9;

  private ConversionAdvice() {}

  /**
   * What a converted recording says of itself.
   *
   * @throws ConfigException if the file is not a converted recording; the message says how to convert it if it is another one
   */
  public static Session session(Path recording) {
    if (!Files.exists(recording)) {
      throw new DataFileException(recording, "cannot be read", "no such file or directory");
    }
    return ConvertedRecording.session(recording)
        .orElseThrow(() -> new ConfigException(of(recording).orElse(recording + ": must be a file that 'entrain convert' wrote")));
  }

  /** Says how to convert a recording; empty if the file is not a recording. */
  public static Optional<String> of(Path source) {
    String options;
    try {
      options = options(RecordingFormat.of(source).open(source, ReadingOptions.DEFAULT, new ReadingLog()).trials());
    } catch (DataFileException _) {
      return Optional.empty();
    } catch (ConfigException _) {
      options = ""; // the recording needs more of them, and 'convert' says which
    }
    String word = SafeText.shellWord(source);
    String missing = missing(options);
    return Optional.of(
        source + ": must be converted first: entrain convert " + word + " " + SafeText.shellWord(target(source)) + options
            + (missing.isEmpty() ? "" : "\nyou may have to add " + missing + "; to see its trials and columns: entrain inspect " + word));
  }

  /** The usual options that are not among those that the recording has suggested. */
  private static String missing(String options) {
    return Stream.of("--align EVENT", "--by COLUMN").filter(usual -> !options.contains(usual.split(" ")[0] + " "))
        .collect(Collectors.joining(" "));
  }

  /** A name for the result, in the working directory. */
  private static Path target(Path source) {
    String name = source.toAbsolutePath().normalize().getFileName().toString().replaceFirst("(?<=.)\\.\\w+$", "");
    Path target = Path.of(name + ".h5");
    return Files.exists(target) ? Path.of(name + "-trials.h5") : target;
  }

  private static String options(Trials trials) {
    AttributeTable table = trials.table();
    List<String> columns = table.columns().stream()
        .filter(column -> !column.equals(Trials.START) && !column.equals(Trials.STOP) && Meaning.TRIAL.rank(column) < 0).toList();
    Optional<String> event = columns.stream().filter(column -> isEvent(trials, column)).findFirst();
    Optional<String> condition =
        columns.stream().filter(column -> isCondition(table, column)).findFirst();
    return event.map(column -> " --align " + column).orElse("") + condition.map(column -> " --by " + column).orElse("");
  }

  /** Whether a column has a time in most trials. Whole numbers may be those of a condition. */
  private static boolean isEvent(Trials trials, String column) {
    double[] times = trials.event(column);
    double[] starts = trials.event(Trials.START);
    double[] stops = trials.event(Trials.STOP);
    long inside = IntStream.range(0, times.length).filter(trial -> times[trial] >= starts[trial] && times[trial] <= stops[trial]).count();
    boolean whole = Arrays.stream(trials.table().numbers(column)).allMatch(number -> number == Math.rint(number));
    return times.length > 1 && inside >= MOST * times.length && !whole;
  }

  /** Whether a column has a few texts, each in several trials. */
  private static boolean isCondition(AttributeTable table, String column) {
    Map<String, int[]> trials = table.groups(column);
    trials.remove("");
    return trials.size() > 1 && trials.size() <= MOST_CONDITIONS && trials.values().stream().allMatch(own -> own.length > 1)
        && Arrays.stream(table.numbers(column)).allMatch(Double::isNaN);
  }
}

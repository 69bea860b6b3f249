package io.entrain.recordings.session.rows;

import io.entrain.attributes.TableFiles;
import io.entrain.config.expression.Condition;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.reading.Layout;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.spikes.SpikeLists;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A text without header in which each line has the spike times of a neuron, perhaps after its name. A blank line is a neuron without
 * spikes.
 *
 * @param lines the values of each line, as written
 */
public record SpikeLines(Path file, List<List<String>> lines) {
  private static final Pattern GAP = Pattern.compile("[\\s;]+|,\\s+|,$");
  private static final Pattern GAP_OR_COMMA = Pattern.compile("[\\s;,]+");
  private static final Pattern DECIMAL_COMMA = Pattern.compile("\\d,\\d+[\\s;]+[+-]?\\d");

  /** Whether a file has this form. Reads two lines. */
  public static boolean areIn(Path file) throws IOException {
    try (BufferedReader reader = TableFiles.open(file, _ -> {})) {
      List<String> texts = reader.lines().filter(line -> !isComment(line) && !line.isBlank()).limit(2).toList();
      List<List<String>> start = texts.stream().map(line -> values(line, false)).toList();
      // The header of pandas begins with an empty name, and may go on with numbers.
      boolean hasHeader =
          texts.size() > 1 && texts.getFirst().matches("[,;\\t].*\\d.*") && texts.getLast().charAt(0) != texts.getFirst().charAt(0);
      return !start.isEmpty() && !hasHeader && start.stream().allMatch(line -> line.stream().skip(1).allMatch(SpikeLines::isNumber))
          && start.stream().map(line -> isNumber(line.getFirst())).distinct().count() == 1
          && (isNumber(start.getFirst().getFirst()) || start.stream().anyMatch(line -> line.size() > 1));
    }
  }

  private static boolean isComment(String line) {
    return line.startsWith("#");
  }

  private static boolean isNumber(String text) {
    return !Double.isNaN(Condition.number(text));
  }

  private static List<String> values(String line, boolean decimalComma) {
    Stream<String> values = (decimalComma ? GAP : GAP_OR_COMMA).splitAsStream(line.strip()).filter(value -> !value.isEmpty());
    return decimalComma ? values.map(value -> value.replace(',', '.')).toList() : values.toList();
  }

  /** Reads a file. Blank lines at its end are left out, because editors and programs add them. */
  public static SpikeLines read(Path file, ReadingLog log) throws IOException {
    try (BufferedReader reader = TableFiles.open(file, log::note)) {
      List<String> texts = new ArrayList<>(reader.lines().filter(line -> !isComment(line)).toList());
      while (texts.getLast().isBlank()) {
        texts.removeLast();
      }
      boolean decimalComma = texts.stream().anyMatch(line -> DECIMAL_COMMA.matcher(line).find());
      return new SpikeLines(file, texts.stream().map(line -> values(line, decimalComma)).toList());
    }
  }

  /**
   * The meaning of the lines.
   *
   * @throws DataFileException if the lines could also be the rows of a table
   */
  public Layout layout(ReadingOptions options, ReadingLog log) {
    boolean named = lines.stream().allMatch(line -> line.isEmpty() || !isNumber(line.getFirst())) || areNumbered(log);
    List<double[]> trains = new ArrayList<>();
    List<String> ids = new ArrayList<>();
    for (List<String> line : lines) {
      trains.add(line.stream().skip(named ? 1 : 0).mapToDouble(value -> number(ids.size(), value)).toArray());
      ids.add(named && !line.isEmpty() ? line.getFirst().replaceFirst(":$", "") : Integer.toString(ids.size() + 1));
    }
    requireSpikes(trains);
    if (Set.copyOf(ids).size() < ids.size()) {
      throw new DataFileException(file, "two lines have the same name", "each line must have the spikes of another neuron");
    }
    log.use(named ? "first value of each line" : "lines", named ? Role.SPIKE_UNITS : Role.SPIKE_TIMES);
    log.use(named ? "other values" : "lines", Role.SPIKE_TIMES);
    return new SpikeLists(trains.size(), 1, trains).layout(ids, options, log);
  }

  /** Whether the first value of each line is its number, from 0 or 1, and not a time. */
  private boolean areNumbered(ReadingLog log) {
    for (int first = 0; first < 2; first++) {
      int begin = first;
      boolean numbered = lines.size() > 2 && IntStream.range(0, lines.size())
          .allMatch(line -> !lines.get(line).isEmpty() && lines.get(line).getFirst().equals(Integer.toString(begin + line)));
      if (numbered && lines.stream().flatMap(List::stream).anyMatch(value -> value.contains("."))) {
        log.note("the first number of each line is taken as that of the neuron, not as the time of a spike");
        return true;
      }
    }
    return false;
  }

  private double number(int line, String value) {
    double number = Condition.number(value);
    if (Double.isNaN(number)) {
      throw new DataFileException(file, "the line of neuron " + (line + 1) + " contains " + SafeText.quoted(value), "must be a number");
    }
    return number;
  }

  /** Lines of equal length could be rows with a time and a unit, or with rates. The times of a neuron ascend. */
  private void requireSpikes(List<double[]> trains) {
    boolean ascend =
        trains.stream().allMatch(times -> times.length > 2 && IntStream.range(1, times.length).allMatch(i -> times[i] > times[i - 1]));
    if (!ascend && lines.stream().map(List::size).distinct().count() == 1) {
      throw new DataFileException(
          file, "has no header",
          "add a line with the names of the columns, such as spike_time,unit, or write the spikes of each neuron in a line");
    }
  }
}

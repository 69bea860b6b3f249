package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.EqualValues;
import io.entrain.attributes.Indices;
import io.entrain.config.expression.Condition;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.SignalLayout.Signal;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Spelling;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A signal in a table with a row for each time, and perhaps with the columns trial and session. Columns of numbers make it a time series.
 * Otherwise the rows are events, whose kinds one column of texts may name.
 */
final class SignalTable {
  private static final String FROM = "time_from_";

  private final SignalSource source;
  private final SignalWindows windows;
  private final AttributeTable table;
  private final String time;
  private final Optional<String> trial;
  private final boolean hasSessions;

  SignalTable(SignalSource source, Path file, SignalWindows windows) {
    this.source = source;
    this.windows = windows;
    table = AttributeCsv.read(file);
    List<String> times = table.columns().stream().filter(name -> name.startsWith(FROM) || Meaning.BIN_TIME.fits(name)).toList();
    if (times.size() != 1 || source.binS().isPresent()) {
      throw source.refusal("a table needs one column called time, and no @; " + file + " has " + String.join(", ", table.columns()));
    }
    time = times.getFirst();
    trial = Meaning.TRIAL.in(table.columns());
    hasSessions = table.has(SessionPart.COLUMN) && windows.table().has(SessionPart.COLUMN);
  }

  SignalWindows.Cut cut() {
    List<String> columns = valueColumns();
    boolean events = columns.isEmpty() || columns.size() == 1 && hasTexts(columns.getFirst());
    List<String> kinds = events && !columns.isEmpty() ? table.texts(columns.getFirst()) : List.of();
    List<String> channels = !events ? columns : kinds.isEmpty() ? List.of(source.name()) : kinds.stream().distinct().sorted().toList();
    SignalReader.requireFewChannels(source, channels.size());
    for (String name : channels) {
      if (events && channels.stream().filter(other -> EqualValues.areEqual(name, other)).count() > 1) {
        throw source.refusal("spells the kind " + SafeText.quoted(name) + " in two ways; use one spelling, or clearly different names");
      }
    }
    List<double[]> values = channels.stream()
        .map(name -> events ? Vectors.of(table.rows(), row -> kinds.isEmpty() || kinds.get(row).equals(name) ? 1 : 0) : numbers(name))
        .toList();
    double unitS = Spelling.secondsPerUnit(time.startsWith(FROM) ? "" : time, 1);
    double[] timesS = Arrays.stream(numbers(time)).map(each -> unitS * each).toArray();
    Map<List<String>, List<Integer>> rows = IntStream.range(0, table.rows()).filter(row -> !events || !Double.isNaN(timesS[row])).boxed()
        .collect(Collectors.groupingBy(row -> key(table, trial, row)));
    List<List<String>> keys = keysOfTrials(rows);
    Map<List<String>, Samples> samples = new HashMap<>();
    return windows.cut(
        source, new Signal(source.name(), events, channels),
        row -> samples.computeIfAbsent(keys.get(row), key -> samples(rows.getOrDefault(key, List.of()), timesS, values, events)), fromS());
  }

  private List<String> valueColumns() {
    if (source.part().isEmpty()) {
      return table.columns().stream().filter(name -> !name.equals(time) && !trial.equals(Optional.of(name)))
          .filter(name -> !name.equalsIgnoreCase(SessionPart.COLUMN) && !name.matches("(?i)_|index|unnamed.*"))
          .filter(name -> table.rows() == 0 || !table.texts(name).stream().allMatch(String::isBlank)).toList();
    }
    List<String> named = Stream.of(source.part().split(",")).map(String::strip).toList();
    for (String name : named) {
      if (!table.has(name)) {
        throw source.refusal("its table has no column " + SafeText.quoted(name) + ", only " + String.join(", ", table.columns()));
      }
    }
    return named.stream().filter(name -> !name.equalsIgnoreCase(time)).toList();
  }

  private boolean hasTexts(String column) {
    return table.texts(column).stream().allMatch(text -> Double.isNaN(Condition.numberOrTruth(text)) && !AttributeTable.isMissing(text));
  }

  private double[] numbers(String column) {
    return table.texts(column).stream().mapToDouble(text -> {
      double number = Condition.numberOrTruth(text);
      if (Double.isNaN(number) && !AttributeTable.isMissing(text)) {
        throw source.refusal(
            "the column " + column + " has " + SafeText.quoted(text) + ", which is no number"
                + (column.equals(time) ? "" : "; name the columns to use after a colon"));
      }
      return number;
    }).toArray();
  }

  private List<String> key(AttributeTable rows, Optional<String> trialColumn, int row) {
    List<String> key = new ArrayList<>();
    key.add(hasSessions ? rows.text(SessionPart.COLUMN, row) : "");
    trialColumn.ifPresent(name -> {
      double number = rows.number(name, row);
      key.add(Double.isNaN(number) ? rows.text(name, row) : AttributeTable.cell(number));
    });
    return key;
  }

  /** What the rows of the signal call each trial. They must name no other ones, since they might then count from another number. */
  private List<List<String>> keysOfTrials(Map<List<String>, List<Integer>> rows) {
    AttributeTable trials = windows.table();
    Optional<String> column = trial.map(
        _ -> Meaning.TRIAL.in(trials.columns()).or(() -> Optional.of("id").filter(trials::has))
            .orElseThrow(() -> source.refusal("has a column trial, but the table of trials has none that numbers them")));
    List<List<String>> keys = IntStream.range(0, trials.rows()).mapToObj(row -> key(trials, column, row)).toList();
    if (trial.isEmpty()) {
      windows.requireOneClock(source, hasSessions);
    } else if (keys.stream().distinct().count() < keys.size()) {
      throw source.refusal("names trials whose numbers occur several times in the recording; add the column session");
    } else if (!Set.copyOf(keys).containsAll(rows.keySet())) {
      List<String> unknown = rows.keySet().stream().filter(key -> !keys.contains(key)).findFirst().orElseThrow();
      throw source.refusal("has the trial " + SafeText.quoted(String.join(" ", unknown).strip()) + ", which the recording lacks");
    }
    return keys;
  }

  private double[] fromS() {
    double[] fromS = windows.fromS();
    if (!time.startsWith(FROM)) {
      return fromS;
    }
    String event = time.substring(FROM.length());
    double[] zeroS = windows.eventS(event);
    if (trial.isEmpty() && fromS.length > 1 || Arrays.stream(windows.used()).anyMatch(row -> Double.isNaN(zeroS[row]))) {
      throw source.refusal(time + " needs a column trial, and a time of " + event + " in each trial");
    }
    return Vectors.difference(fromS, zeroS);
  }

  private Samples samples(List<Integer> rows, double[] timesS, List<double[]> values, boolean events) {
    int[] order = Indices.sortedBy(rows.stream().mapToInt(Integer::intValue).toArray(), row -> timesS[row]);
    double[] ownS = Vectors.select(timesS, order);
    if (!events) {
      SignalReader.requireAscending(source, ownS, "; if the times count anew in each trial, add the column trial");
    }
    int width = values.size();
    return new Samples(ownS, Vectors.of(order.length * width, i -> values.get(i % width)[order[i / width]]), width);
  }
}

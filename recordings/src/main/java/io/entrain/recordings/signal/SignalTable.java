package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.expression.Condition;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.signal.SignalRows.Channels;
import io.entrain.recordings.signal.SignalRows.Form;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A signal in a table with a row for each time or interval, and perhaps with the columns trial and session. Every other column is used,
 * unless the user has named some, or it only counts the rows.
 */
final class SignalTable {
  private static final String FROM = "time_from_";
  private static final Pattern PANDAS_INDEX = Pattern.compile("(?i)_|index|unnamed.*");
  private static final Set<String> IDENTIFIERS = Set.of("id", "index", "number");

  private final SignalSource source;
  private final SignalWindows windows;
  private final AttributeTable table;
  private final List<String> named;
  private final Consumer<String> notes;
  /** What stands before the names of columns in advice. */
  private final String place;
  private final String time;
  private final Optional<String> trial;
  private final boolean hasSessions;

  /**
   * @param group that of the columns in a file with arrays, with a slash at its end; otherwise empty
   * @param columns those that the user has named, with commas between them; empty: all
   */
  SignalTable(
      SignalSource source, AttributeTable table, String group, String columns, SignalWindows windows, Consumer<String> notes) {
    this.source = source;
    this.windows = windows;
    this.table = table;
    this.notes = notes;
    place = (source.file().isPresent() ? "FILE:" : "") + group;
    List<String> times = timeColumns(table);
    if (times.size() != 1 || source.binS().isPresent()) {
      throw source.refusal("a table needs one column called time or start_time, and no @; it has " + String.join(", ", table.columns()));
    }
    time = times.getFirst();
    trial = Meaning.TRIAL.in(table.columns());
    hasSessions = table.has(SessionPart.COLUMN) && windows.table().has(SessionPart.COLUMN);
    named = columns.isEmpty() ? List.of() : Stream.of(columns.split(",")).map(this::column).toList();
  }

  /** The columns that may have the time of each row. */
  static List<String> timeColumns(AttributeTable table) {
    List<String> times = table.columns().stream().filter(name -> name.startsWith(FROM) || Meaning.BIN_TIME.fits(name)).toList();
    return times.isEmpty() ? Meaning.BEGINNING_OF_TRIAL.in(table.columns()).stream().toList() : times;
  }

  private String column(String name) {
    return table.columns().stream().filter(AttributeTable.columnName(name)::equals).findFirst()
        .or(() -> table.columns().stream().filter(name.strip()::equalsIgnoreCase).findFirst()).orElseThrow(
            () -> source.refusal("its table has no column " + SafeText.quoted(name) + ", only " + String.join(", ", table.columns())));
  }

  /** {@code wanted}: the kind as which it will be read, if that is known. */
  SignalRows rows(Optional<SignalKind> wanted) {
    double[] timesS = seconds(time);
    Optional<String> end = end(wanted, timesS);
    boolean events = wanted.map(SignalKind.EVENTS::equals).orElseGet(() -> end.filter(name -> hasNoLengths(name, timesS)).isPresent());
    boolean boxes = end.isPresent() && !events;
    String bare = place + time + end.map(name -> "," + name).orElse("");
    List<String> columns = valueColumns().stream().filter(name -> !end.equals(Optional.of(name)))
        .filter(name -> !named.isEmpty() || !events && !boxes || !repeatsEnd(name, end, timesS, bare) && !numbersRows(name, bare)).toList();
    List<String> texts = columns.stream().filter(this::hasTexts).toList();
    List<String> numbers = columns.stream().filter(name -> !texts.contains(name)).toList();
    if (texts.size() > 1 || texts.size() == 1 && numbers.size() > (events || boxes ? 1 : 0)) {
      throw source.refusal(
          ("has the columns %s, of which %s has texts. Name those to use, as in %s. One column of texts names kinds of events, which "
              + "can have their sizes in one column of numbers if `signal_kind` says that they are events").formatted(
                  String.join(", ", columns), texts.getLast(), bare + ","
                      + (numbers.isEmpty() ? texts : numbers).getFirst()));
    }
    SignalRows.requireFewChannels(source, numbers.size());
    boolean sized = !numbers.isEmpty() && table.rows() > 0;
    int[] timed = timed(timesS, sized && !events && !boxes);
    Channels channels = texts.isEmpty() || timed.length == 0
        ? sized ? new Channels(numbers, numbers.stream().map(this::numbers).toList()) : Channels.ofOnes(source, table.rows())
        : labelled(texts.getFirst(), timed, bare, sized ? numbers(numbers.getFirst()) : Vectors.of(table.rows(), _ -> 1));
    if (boxes) {
      double[] stopsS = stopsS(end.get(), timesS, timed, channels);
      if (wanted.isEmpty() && !texts.isEmpty()) {
        requireLengths(
            channels, Indices.where(timed, row -> stopsS[row] == timesS[row]), Indices.where(timed, row -> stopsS[row] > timesS[row]));
      }
      return rows(
          channels, sized ? Form.SIZED_BOXES : Form.BOXES, Optional.of(SignalKind.INTERVALS), timed,
          own -> Intervals.boxes(own, timesS, stopsS, channels.values(), sized));
    }
    Form form = sized ? Form.NUMBERS : texts.isEmpty() ? Form.TIMES : Form.LABELS;
    Optional<SignalKind> stated = Optional.of(SignalKind.EVENTS).filter(_ -> !sized || events && wanted.isEmpty());
    return rows(channels, form, stated, timed, own -> Track.sorted(own, timesS, channels.values()));
  }

  private SignalRows rows(Channels channels, Form form, Optional<SignalKind> stated, int[] timed, Function<int[], Track> track) {
    Map<List<String>, List<Integer>> rows = Arrays.stream(timed).boxed().collect(Collectors.groupingBy(row -> key(table, trial, row)));
    List<List<String>> keys = keysOfTrials(rows);
    Map<List<String>, Track> tracks = new HashMap<>();
    List<Track> used = Arrays.stream(windows.used()).mapToObj(
        row -> tracks.computeIfAbsent(
            keys.get(row), key -> track.apply(rows.getOrDefault(key, List.of()).stream().mapToInt(Integer::intValue).toArray())))
        .toList();
    return new SignalRows(channels.names(), form, stated, SignalRows.continuousIn(channels.names()), used, fromS());
  }

  /** BIDS gives events the duration 0, or none. */
  private boolean hasNoLengths(String end, double[] timesS) {
    double[] stopsS = stopsS(end, timesS);
    return timesS.length > 0 && IntStream.range(0, timesS.length)
        .allMatch(row -> stopsS[row] == timesS[row] || Double.isNaN(stopsS[row]) && Meaning.DURATION_OF_TRIAL.fits(end));
  }

  /** A kind that occurs only in rows without a length would vanish among the intervals. */
  private void requireLengths(Channels channels, int[] instants, int[] lasting) {
    for (int channel = 0; channel < channels.names().size(); channel++) {
      double[] values = channels.values().get(channel);
      if (Arrays.stream(instants).anyMatch(row -> values[row] != 0) && Arrays.stream(lasting).allMatch(row -> values[row] == 0)) {
        throw source.refusal(
            "has intervals, but those of the kind " + SafeText.quoted(channels.names().get(channel)) + " last no time. Give them as a "
                + "signal of their own, or say with `signal_kind` that all are events");
      }
    }
  }

  /** Whether a column has the ends or the durations once more, which it must do without contradiction. */
  private boolean repeatsEnd(String column, Optional<String> end, double[] timesS, String bare) {
    if (end.isEmpty() || !Meaning.END_OF_TRIAL.fits(column) && !Meaning.DURATION_OF_TRIAL.fits(column)) {
      return false;
    }
    if (Arrays.stream(Vectors.difference(stopsS(column, timesS), stopsS(end.get(), timesS)))
        .anyMatch(apartS -> Math.abs(apartS) > SignalLayout.STEP_S)) {
      throw source.refusal(
          "its columns %s and %s give different ends; remove one, or name the columns to use, as in %s".formatted(end.get(), column, bare));
    }
    return true;
  }

  /** Whether a column identifies each event or interval. Numbers that identify something are no sizes. */
  private boolean numbersRows(String column, String bare) {
    List<String> words = Spelling.of(column).words();
    if (words.isEmpty() || !IDENTIFIERS.contains(words.getLast()) || !hasWholeNumbers(column)) {
      return false;
    } else if (Set.copyOf(table.texts(column)).size() < table.rows()) {
      throw source.refusal(
          ("its column %1$s seems to name kinds, and not sizes. Write kinds as texts, or name the columns to use: %2$s without it, or "
              + "%2$s,%1$s for sizes").formatted(column, bare));
    }
    notes.accept("the column " + column + " only numbers the rows, and is left out; to use it, give " + bare + "," + column);
    return true;
  }

  /** The column with the end or the duration of each row. Beside a plain time, it may be a value like any other, such as an offset. */
  private Optional<String> end(Optional<SignalKind> wanted, double[] timesS) {
    boolean begins = Meaning.BEGINNING_OF_TRIAL.fits(time);
    List<String> among = named.isEmpty() || begins && !named.contains(time) ? table.columns() : named;
    List<String> ends = Stream.concat(Meaning.END_OF_TRIAL.all(among).stream(), Meaning.DURATION_OF_TRIAL.all(among).stream()).toList();
    if (wanted.equals(Optional.of(SignalKind.EVENTS))) {
      return ends.stream().filter(name -> !named.contains(name) || !Meaning.DURATION_OF_TRIAL.fits(name)).findFirst();
    } else if (begins || wanted.equals(Optional.of(SignalKind.INTERVALS))) {
      return ends.stream().findFirst();
    }
    return ends.stream().filter(name -> wanted.isEmpty() && !name.equalsIgnoreCase("offset") && !hasTexts(name)).filter(name -> {
      double[] stopsS = stopsS(name, timesS);
      return Vectors.defined(stopsS).length > 0 && IntStream.range(0, stopsS.length).noneMatch(row -> stopsS[row] < timesS[row]);
    }).findFirst();
  }

  private double[] stopsS(String end, double[] timesS) {
    double[] ownS = seconds(end);
    return Meaning.DURATION_OF_TRIAL.fits(end) ? Vectors.of(ownS.length, row -> timesS[row] + ownS[row]) : ownS;
  }

  private double[] stopsS(String end, double[] timesS, int[] timed, Channels channels) {
    double[] stopsS = stopsS(end, timesS);
    if (IntStream.range(0, stopsS.length).anyMatch(row -> Double.isFinite(stopsS[row]) && !Double.isFinite(timesS[row]))) {
      throw source.refusal("has an interval with an end but no " + time + "; give it one, or remove its row");
    }
    for (int row : timed) {
      String interval = "the interval that begins at " + Track.seconds(timesS[row]);
      if (!(stopsS[row] >= timesS[row])) {
        throw source.refusal(interval + " must have a later end in " + end);
      } else if (!channels.values().stream().allMatch(values -> Track.isKnown(values[row]))) {
        throw source.refusal(interval + " lacks a value; for the intervals alone, give " + place + time + "," + end);
      }
    }
    return stopsS;
  }

  /** The rows that have a time. Other ones are events that did not happen, unless they are {@code samples}. */
  private int[] timed(double[] timesS, boolean samples) {
    int[] timed = Indices.where(timesS.length, row -> Double.isFinite(timesS[row]));
    if (timed.length < timesS.length && samples) {
      throw source.refusal("has a sample without a time; give it one, or remove its row");
    } else if (timed.length < timesS.length) {
      notes.accept("%d of %d rows have no time, and are left out".formatted(timesS.length - timed.length, timesS.length));
    }
    return timed;
  }

  private Channels labelled(String column, int[] timed, String bare, double[] sizes) {
    List<String> cells = table.texts(column);
    Doubts.listIn(cells).filter(_ -> named.isEmpty()).ifPresent(cell -> {
      throw source.refusal(
          "the column %1$s has lists of numbers, such as %2$s; name the columns to use: %3$s without it, or %3$s,%1$s if they name kinds"
              .formatted(column, SafeText.quoted(cell), bare));
    });
    Arrays.stream(timed).filter(row -> AttributeTable.isMissing(cells.get(row))).findFirst().ifPresent(row -> {
      throw source.refusal(
          "the column %s names no kind of event in row %d; fill it in, or give only the times with %s"
              .formatted(column, row + 1, bare));
    });
    List<String> labels = IntStream.range(0, cells.size()).mapToObj(row -> cells.get(Arrays.binarySearch(timed, row) < 0 ? timed[0] : row))
        .toList();
    return Channels.ofLabels(source, labels, sizes);
  }

  private List<String> valueColumns() {
    if (!named.isEmpty()) {
      return named.stream().filter(name -> !name.equals(time)).toList();
    }
    List<String> others = table.columns().stream().filter(name -> !name.equals(time) && !trial.equals(Optional.of(name)))
        .filter(name -> table.rows() == 0 || !table.texts(name).stream().allMatch(String::isBlank)).toList();
    List<String> used = new ArrayList<>();
    for (String name : others) {
      if (name.equalsIgnoreCase(SessionPart.COLUMN)) {
        if (!(hasSessions && name.equals(SessionPart.COLUMN)) && Set.copyOf(table.texts(name)).size() > 1) {
          throw source.refusal("has several sessions, but only a column called session in both this table and the trials can match them");
        }
      } else if ((name.equalsIgnoreCase("id") || Meaning.BIN.fits(name)) && countsRows(name)) {
        notes.accept(
            "the column " + name + " only counts the rows, and is left out; to use it, name all columns, as in " + place + time + ","
                + name);
      } else if (!(PANDAS_INDEX.matcher(name).matches() && hasWholeNumbers(name))) {
        used.add(name);
      }
    }
    return used;
  }

  private boolean hasWholeNumbers(String column) {
    return Arrays.stream(table.numbers(column)).allMatch(number -> number == Math.rint(number));
  }

  /** A counter may skip some numbers, or begin anew in each trial. */
  private boolean countsRows(String column) {
    double[] changes = Track.changes(table.numbers(column));
    return hasWholeNumbers(column) && 2 * Arrays.stream(changes).filter(change -> Math.abs(change) == 1).count() > changes.length;
  }

  private boolean hasTexts(String column) {
    List<String> cells = table.texts(column);
    return cells.stream().allMatch(text -> Double.isNaN(Condition.numberOrTruth(text)))
        && !cells.stream().allMatch(AttributeTable::isMissing);
  }

  /** A column of times without a unit in its name has that of the time of the rows. */
  private double[] seconds(String column) {
    double unitS = time.startsWith(FROM) ? 1 : Spelling.secondsPerUnit(time, 1);
    double ownS = column.equals(time) ? unitS : Spelling.secondsPerUnit(column, unitS);
    return Arrays.stream(numbers(column)).map(each -> ownS * each).toArray();
  }

  private double[] numbers(String column) {
    return table.texts(column).stream().mapToDouble(text -> {
      double number = Condition.numberOrTruth(text);
      if (Double.isNaN(number) && !AttributeTable.isMissing(text)) {
        throw source.refusal(
            "the column " + column + " has " + SafeText.quoted(text) + ", which is no number"
                + (column.equals(time) ? "" : "; name the columns to use, as in " + place + time + ",x"));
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
            .orElseThrow(
                () -> source.refusal(
                    trials.rows() == 1
                        ? "has a column trial, but describes only one trial; remove the column"
                        : "has a column trial, but the table of trials has none that numbers them; give it one with the same "
                            + "numbers")));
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
    if (windows.table().rows() == 1 && !windows.table().has(event)) {
      throw source.refusal(
          "has the column " + time + ", but the time of " + event + " is not known here. " + windows.clockRule()
              + ", in a column called time");
    }
    double[] zeroS = Vectors.select(windows.eventS(event), windows.used());
    if (trial.isEmpty() && windows.table().rows() > 1 || Arrays.stream(zeroS).anyMatch(Double::isNaN)) {
      throw source.refusal(time + " needs a column trial, and a time of " + event + " in each trial");
    }
    return Vectors.difference(fromS, zeroS);
  }
}

package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.recordings.ColumnMeaning;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.signal.SignalCutter.Cut;
import io.entrain.recordings.signal.SignalRows.Channels;
import io.entrain.recordings.signal.SignalRows.Form;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A column of the trials as a signal: the time of an event in each trial, or a value that holds throughout it. */
record SignalColumn(SignalSource source, SignalWindows windows) {
  /** A column that repeats so few numbers may have the levels of a stimulus. */
  private static final int MAX_LEVELS = 12;

  Cut cut(KindChoice kinds) {
    if (source.binS().isPresent()) {
      throw source.refusal("is a column of the trials, which takes no @");
    }
    Doubts.listIn(cells()).filter(_ -> !kinds.given(source).equals(Optional.of(SignalKind.HELD))).ifPresent(cell -> {
      throw source.refusal(
          "has lists of numbers, such as " + SafeText.quoted(cell) + ". If they are the times of events, give a table with a row for each "
              + "event and the column time, as explode() of pandas makes it. If they name conditions, give it the `signal_kind` held");
    });
    Optional<SignalKind> known = kinds.given(source).or(() -> Optional.of(SignalKind.HELD).filter(_ -> hasTexts()));
    if (known.isPresent()) {
      return as(known.get());
    } else if (!mayBeValues()) {
      try {
        return as(SignalKind.EVENTS);
      } catch (ConfigException _) {
        // The question gives the reason.
      }
    }
    return kinds.ask(
        source, "its numbers may be the times of an event, or a value for each trial", List.of(SignalKind.EVENTS, SignalKind.HELD),
        this::as);
  }

  private List<String> cells() {
    return Arrays.stream(windows.used()).mapToObj(trial -> windows.table().text(source.part(), trial)).toList();
  }

  private double[] numbers() {
    return cells().stream().mapToDouble(Condition::numberOrTruth).toArray();
  }

  private boolean hasTexts() {
    return Vectors.defined(numbers()).length == 0 && !cells().stream().allMatch(AttributeTable::isMissing);
  }

  /** Small numbers lie in their trials by chance, unless they are on the clock of a session. */
  private boolean mayBeValues() {
    String column = source.part();
    if (ColumnMeaning.namesTimes(column)) {
      return false;
    }
    long levels = Arrays.stream(Vectors.defined(numbers())).distinct().count();
    return windows.haveOneClock()
        ? windows.countsFromBeginnings(column)
        : ColumnMeaning.namesConditions(column) || levels > 1 && levels <= Math.min(MAX_LEVELS, windows.used().length / 2);
  }

  private Cut as(SignalKind kind) {
    return new SignalCutter(source, kind == SignalKind.EVENTS ? events() : values(kind), windows).as(kind);
  }

  private SignalRows events() {
    List<Track> tracks = Arrays.stream(Vectors.select(windows.eventS(source.part()), windows.used()))
        .mapToObj(timeS -> Double.isFinite(timeS) ? new double[] {timeS} : new double[0])
        .map(timesS -> Track.of(timesS, Channels.ofOnes(source, timesS.length).values())).toList();
    return new SignalRows(List.of(source.name()), Form.TIMES, Optional.empty(), SignalKind.SMOOTH, tracks, windows.fromS());
  }

  private SignalRows values(SignalKind kind) {
    if (kind == SignalKind.INTERVALS) {
      throw source.refusal("is a column of the trials; intervals need a table with the columns start_time and stop_time");
    }
    int count = windows.used().length;
    Channels channels = hasTexts() && kind == SignalKind.HELD
        ? Channels.ofLabels(source, cells(), Vectors.of(count, _ -> 1))
        : new Channels(List.of(source.name()), List.of(numbers()));
    List<Track> tracks = IntStream.range(0, count).mapToObj(
        trial -> Track
            .ofBins(windows.timing().lengthS() / 2, channels.values().stream().map(own -> Vectors.of(2, _ -> own[trial])).toList()))
        .toList();
    return new SignalRows(channels.names(), Form.NUMBERS, Optional.empty(), SignalKind.SMOOTH, tracks, new double[count]);
  }
}

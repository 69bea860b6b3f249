package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.SpillFile;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Fold;
import io.entrain.recordings.PartlyObserved;
import io.entrain.recordings.PooledActivity;
import io.entrain.recordings.RecordedActivity;
import io.entrain.recordings.TrialActivity;
import io.entrain.recordings.TrialSpikes;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.Recording;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One of several sessions after its conversion.
 *
 * @param content empty if the session is left out
 */
record ConvertedSession(String name, Rows units, Rows trials, List<Note> notes, Optional<Content> content) {
  /** Units or trials. {@code positions}: where they are among those of all sessions. */
  record Rows(AttributeTable table, Choice choice, int[] positions) {
    /** The same rows after those of other sources. */
    Rows after(int others) {
      return new Rows(table, choice, Arrays.stream(positions).map(position -> others + position).toArray());
    }

    Rows with(AttributeTable other) {
      return new Rows(other, choice, positions);
    }

    private static Rows dropped(AttributeTable table, int[] positions) {
      AttributeTable unused = table;
      for (String column : Stream.of(ConvertedRecording.TASK, ConvertedRecording.FOLD).filter(table::has).toList()) {
        unused = unused.withConstant(column, "");
      }
      Choice none = new Choice(table.rows());
      none.exclude(_ -> true, "their session is left out");
      return new Rows(unused, none, positions);
    }

    /** Those of all sessions, in the order of their positions. */
    static Rows join(List<Rows> parts) {
      int[] positions = parts.stream().flatMapToInt(part -> Arrays.stream(part.positions)).toArray();
      int[] all = Indices.all(positions.length);
      Choice choice = new Choice(all.length);
      parts.forEach(part -> choice.adopt(part.choice, part.positions));
      AttributeTable table = AttributeTable.concatenate(parts.stream().map(Rows::table).toList());
      return new Rows(table.select(Indices.sortedBy(all, row -> positions[row])), choice, all);
    }
  }

  /**
   * The session as if it were converted alone. Its folds and its activity wait in a temporary file.
   *
   * @param keys what the trials of each of its tasks have in common
   */
  record Content(List<TaskKey> keys, ConvertedRecording recording, String activityChecksum) {}

  /** Converts a session, or leaves it out if the settings leave nothing of it. */
  static ConvertedSession of(SessionRows rows, Recording read, ConversionSettings settings, SpillFile spill) {
    Recording recording = SessionLabels.spelledAsIn(settings, read);
    AttributeTable table = recording.trials().table();
    List<StimulatedTrials> given = settings.stimulations();
    List<StimulatedTrials> occurring = given.stream().filter(each -> each.among(table).length > 0).toList();
    ConversionSettings own = settings.with(settings.window(), occurring);
    try {
      List<Note> notes = new ArrayList<>();
      Converter converter = new Converter(Preparation.of(recording, own, notes::add), own, ProgressListener.NONE);
      Conversion conversion = converter.convert("", true);
      notes.addAll(conversion.notes());
      List<TaskKey> keys = converter.keys().stream()
          .map(key -> key.isStimulated() ? new TaskKey(given.indexOf(occurring.get(key.stimulation())), key.values(), 0) : key).toList();
      int[] trials = table.rows() == 0 ? new int[1] : rows.trials(); // a recording without trials has become one
      return new ConvertedSession(
          rows.name(), new Rows(conversion.units(), conversion.unitChoice(), rows.units()),
          new Rows(conversion.result().trials(), conversion.trialChoice(), trials), notes,
          Optional.of(new Content(keys, spilled(conversion.result(), spill), conversion.activityChecksum())));
    } catch (ConfigException e) {
      if (e.getCause() instanceof NothingLeft) {
        return leftOut(rows, recording.units(), table, e.getMessage());
      }
      throw e;
    }
  }

  /** A copy that holds no reference to the recording from which it was computed. */
  private static ConvertedRecording spilled(ConvertedRecording result, SpillFile spill) {
    UnaryOperator<List<float[]>> stored = tables -> Indices.view(tables.size(), spill.floats(tables.size(), tables::get));
    return new ConvertedRecording(
        result.neurons(), result.trials(), result.tasks(), result.timing(), result.rates(),
        result.folds().stream().map(fold -> new Fold(stored.apply(fold.fitted()), stored.apply(fold.heldOut()))).toList(),
        result.activity().map(activity -> spilled(activity, spill)), result.stimulations(), "");
  }

  private static RecordedActivity spilled(RecordedActivity activity, SpillFile spill) {
    return switch (activity) {
      case TrialSpikes(var periodMs, var tasks, var folds, var counts, var trial) ->
          new TrialSpikes(periodMs, tasks, folds, counts, spill.longs(tasks.length, trial));
      case TrialActivity(var neurons, var binS, var tasks, var folds, var trial, var parts, var fine) -> {
        IntFunction<float[]> stored = spill.floats(tasks.length, trial);
        yield new TrialActivity(neurons, binS, tasks, folds, stored, parts, parts == 1 ? stored : spill.floats(tasks.length, fine));
      }
      case PartlyObserved(var inner, var trials, var observedMs) ->
          new PartlyObserved(spilled(inner, spill), trials, spill.doubles(trials, observedMs));
      case PooledActivity _ -> throw new IllegalArgumentException("a session cannot consist of sessions");
    };
  }

  /** Its only note gives the reason. */
  static ConvertedSession leftOut(SessionRows rows, AttributeTable units, AttributeTable trials, String reason) {
    return new ConvertedSession(
        rows.name(), Rows.dropped(units, rows.units()), Rows.dropped(trials, rows.trials()),
        List.of(Note.finding("left-out-session: " + reason)), Optional.empty());
  }

  ConvertedSession leftOut(String reason) {
    return leftOut(new SessionRows(name, units.positions, trials.positions), units.table, trials.table, reason);
  }

  ConvertedSession with(Rows otherUnits, Rows otherTrials) {
    return new ConvertedSession(name, otherUnits, otherTrials, notes, content);
  }
}

package io.entrain.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.SpillFile;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.ConvertedRecording.Fold;
import io.entrain.recording.ConvertedRecording.Timing;
import io.entrain.recording.Stimulation;
import io.entrain.session.Note;
import io.entrain.session.Recording;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One of several sessions after its conversion. Its rates and its activity wait in a temporary file.
 *
 * @param content empty if the session is left out
 */
record ConvertedSession(String name, Rows units, Rows trials, List<Note> notes, Optional<Content> content) {
  /** Units or trials. {@code positions}: where they are among those of all sessions. */
  record Rows(AttributeTable table, Choice choice, int[] positions) {
    private Rows after(int others) {
      return new Rows(table, choice, Arrays.stream(positions).map(position -> others + position).toArray());
    }

    Rows withTable(AttributeTable other) {
      return new Rows(other, choice, positions);
    }

    private Rows dropped() {
      AttributeTable unused = table;
      for (String column : Stream.of(ConvertedRecording.TASK, "fold").filter(table::has).toList()) {
        unused = unused.withConstant(column, "");
      }
      return new Rows(unused, Choice.none(table.rows(), "their session is left out"), positions);
    }

    /** Those of all sessions, in the order of their positions. */
    static Rows join(List<Rows> parts) {
      int[] positions = parts.stream().flatMapToInt(part -> Arrays.stream(part.positions)).toArray();
      int[] order = new int[positions.length];
      IntStream.range(0, order.length).forEach(row -> order[positions[row]] = row);
      Choice choice = new Choice(order.length);
      parts.forEach(part -> choice.adopt(part.choice, part.positions));
      AttributeTable table = AttributeTable.concatenate(parts.stream().map(Rows::table).toList());
      return new Rows(table.select(order), choice, IntStream.range(0, order.length).toArray());
    }
  }

  /** The parts of a {@link ConvertedRecording}, with the session's own numbers of tasks. Each function returns the rates of a task. */
  record Content(
      List<TaskKey> keys,
      Timing timing,
      IntFunction<float[]> rates,
      List<IntFunction<float[]>> fitted,
      List<IntFunction<float[]>> heldOut,
      Optional<StoredActivity> activity, List<Stimulation> stimulations, String activityChecksum) {}

  /** Converts a session, or leaves it out if the settings leave nothing of it. */
  static ConvertedSession of(SessionRows rows, Recording read, ConversionSettings settings, SpillFile spill) {
    String filters = Stream.of(
        settings.trials().stream(), settings.units().stream(),
        settings.stimulations().stream().map(each -> each.trials() + " " + each.units())).flatMap(texts -> texts)
        .collect(Collectors.joining(" "));
    Recording recording =
        read.withUnits(SessionLabels.spelledAsIn(filters, read.units()))
            .withTrialTable(SessionLabels.spelledAsIn(filters, read.trials().table()));
    List<Note> notes = new ArrayList<>();
    AttributeTable table = recording.trials().table();
    List<StimulatedTrials> stimulations = settings.stimulations().stream().filter(each -> {
      boolean[] matching = table.matching(each.option(), each.trials());
      return IntStream.range(0, matching.length).anyMatch(trial -> matching[trial]);
    }).toList();
    ConversionSettings own = settings.with(settings.window(), stimulations);
    try {
      Converter converter = Converter.ofSession(Preparation.of(recording, own, notes::add), own);
      Conversion conversion = converter.convert("", (_, _, _) -> {});
      notes.addAll(conversion.notes());
      List<TaskKey> keys = converter.keys().stream().map(
          key -> key.stimulation() < 0
              ? key
              : new TaskKey(settings.stimulations().indexOf(stimulations.get(key.stimulation())), key.values()))
          .toList();
      ConvertedRecording result = conversion.result();
      int[] trials = table.rows() == 0 ? new int[1] : rows.trials(); // a recording without trials has become one
      return new ConvertedSession(
          rows.name(), new Rows(conversion.units(), conversion.unitChoice(), rows.units()),
          new Rows(result.trials(), conversion.trialChoice(), trials), notes, Optional.of(store(conversion, keys, spill)));
    } catch (ConfigException e) {
      if (e.getCause() instanceof NothingLeft) {
        return leftOut(rows, recording, e.getMessage());
      }
      throw e;
    }
  }

  private static Content store(Conversion conversion, List<TaskKey> keys, SpillFile spill) {
    ConvertedRecording result = conversion.result();
    Function<List<float[]>, IntFunction<float[]>> stored = tables -> spill.floats(tables.size(), tables::get);
    return new Content(
        keys, result.timing(), stored.apply(result.rates()), result.folds().stream().map(Fold::fitted).map(stored).toList(),
        result.folds().stream().map(Fold::heldOut).map(stored).toList(), result.activity().map(all -> StoredActivity.of(all, spill)),
        result.stimulations(), conversion.activityChecksum());
  }

  static ConvertedSession leftOut(SessionRows rows, Recording recording, String reason) {
    Rows units = new Rows(recording.units(), new Choice(0), rows.units());
    Rows trials = new Rows(recording.trials().table(), new Choice(0), rows.trials());
    return new ConvertedSession(rows.name(), units, trials, List.of(), Optional.empty()).leftOut(reason);
  }

  /** Its only note gives the reason. */
  ConvertedSession leftOut(String reason) {
    return new ConvertedSession(
        name, units.dropped(), trials.dropped(), List.of(Note.finding("left-out-session: " + reason)), Optional.empty());
  }

  ConvertedSession withTables(AttributeTable ofUnits, AttributeTable ofTrials) {
    return new ConvertedSession(name, units.withTable(ofUnits), trials.withTable(ofTrials), notes, content);
  }

  /** The same session after these numbers of units and trials of other sources. */
  ConvertedSession after(int otherUnits, int otherTrials) {
    return new ConvertedSession(name, units.after(otherUnits), trials.after(otherTrials), notes, content);
  }
}

package io.entrain.recordings.conversion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.SafeText;
import io.entrain.files.SpillFile;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SessionNotes;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.conversion.ConvertedSession.Content;
import io.entrain.recordings.conversion.ConvertedSession.Rows;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import java.nio.DoubleBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Converts several sessions to one recording. Each is converted as it would be alone, and only a few are in memory at a time.
 *
 * @param program name and version of the program, which are stored with the result
 * @param imputeConditions whether sessions are accepted that have no condition in common
 * @param spill must stay open until the result is written
 */
public record SessionPool(
    String program, ConversionSettings settings, boolean imputeConditions, SpillFile spill, ProgressListener progress) {

  private static final String PHASE = "converting sessions";

  /** A source with one session, or with several that a column tells apart. {@code name}: empty if it is the only source. */
  public record Input(String name, Supplier<RecordingSource> reader) {}

  /** A converted input. {@code startsS}: the beginnings of its trials, if they have one clock. {@code digest}: of all activity. */
  private record Converted(
      Input input, ObjectNode provenance, List<Note> notes, Trials trials, double[] startsS, List<Integer> digest,
      List<ConvertedSession> sessions) {

    Stream<AttributeTable> tables() {
      return sessions.stream().map(session -> session.trials().table());
    }

    Stream<ConvertedRecording> recordings() {
      return sessions.stream().flatMap(session -> session.content().stream()).map(Content::recording);
    }
  }

  /** @throws ConfigException if the settings do not fit a session, or if no session is left */
  public Conversion convert(List<Input> inputs) {
    IntConsumer advanced = done -> progress.advanced(PHASE, done, inputs.size());
    List<Converted> first = SessionPart.map(inputs, input -> convert(input, settings, UnaryOperator.identity()), advanced);
    requireTrials(first);
    settings.requireKnownValues(
        AttributeTable.concatenate(first.stream().flatMap(each -> each.sessions.stream()).map(session -> session.units().table()).toList()),
        AttributeTable.concatenate(first.stream().map(each -> SessionLabels.spelledAsIn(settings, each.trials.table())).toList()));
    SessionNotes notes = new SessionNotes();
    List<Converted> all = harmonised(first, advanced, note -> notes.add("", note));
    all.forEach(each -> each.notes.forEach(note -> notes.add(each.input.name, note)));
    doubt(all).ifPresent(text -> notes.add("", Note.doubt(text)));
    List<ConvertedSession> sessions = withSameLabels(sessions(all), note -> notes.add("", note));
    sessions.forEach(session -> session.notes().forEach(note -> notes.add(session.name(), note)));
    if (sessions.stream().allMatch(session -> session.content().isEmpty())) {
      ConvertedSession one = sessions.getFirst();
      throw new ConfigException(
          "no session is left; " + one.notes().getFirst().text() + " (session " + SafeText.printable(one.name()) + ")");
    }
    PooledRecording pooled = new PooledRecording(sessions, settings, inputs.getFirst().name.isEmpty());
    if (!imputeConditions) {
      pooled.requireCommonConditions();
    }
    ObjectNode provenance = all.getFirst().provenance;
    all.stream().skip(1).forEach(each -> provenance.withArrayProperty("files").addAll(each.provenance.withArrayProperty("files")));
    return RecordingIdentity.complete(pooled.join(provenance), provenance, settings, notes.merged());
  }

  /** A recording without trials counts as one trial, which is not what is meant if other sessions have trials. */
  private static void requireTrials(List<Converted> all) {
    List<String> without = all.stream().filter(each -> each.trials.count() == 0).map(each -> each.input.name).toList();
    if (!without.isEmpty() && without.size() < all.size()) {
      throw new ConfigException(
          "session " + SessionNotes.names(without)
              + ": has no trials, unlike the others; name them in the column trials of a table for --sessions");
    }
  }

  /** Converts those inputs again whose default window is longer than the common one, or that spell their conditions differently. */
  private List<Converted> harmonised(List<Converted> all, IntConsumer advanced, Consumer<String> notes) {
    List<Timing> timings = all.stream().flatMap(Converted::recordings).map(ConvertedRecording::timing).distinct().toList();
    Optional<Timing> common = timings.size() > 1 ? Optional.of(overlap(timings)) : Optional.empty();
    ConversionSettings own = settings.with(
        common.map(timing -> new Window(timing.startS(), timing.timeS(timing.rows()))).or(settings::window), settings.stimulations());
    UnaryOperator<AttributeTable> respell =
        SessionLabels.respelling(all.stream().flatMap(Converted::tables).toList(), settings.conditions(), notes);
    Predicate<Converted> agrees = each -> each.recordings().map(ConvertedRecording::timing).allMatch(one -> one.equals(common.orElse(one)))
        && each.tables().allMatch(table -> respell.apply(table).keys(settings.conditions()).equals(table.keys(settings.conditions())));
    return all.stream().allMatch(agrees)
        ? all
        : SessionPart.map(all, each -> agrees.test(each) ? each : convert(each.input, own, respell), advanced);
  }

  /** The whole bins that the default windows of all sessions have in common. */
  private Timing overlap(List<Timing> timings) {
    double fromS = timings.stream().mapToDouble(Timing::startS).max().orElseThrow();
    double toS = timings.stream().mapToDouble(timing -> timing.timeS(timing.rows())).min().orElseThrow();
    int rows = (int) ((toS - fromS) / settings.binWidthS() + 1e-6);
    if (rows < 1) {
      throw new ConfigException("--window: must be given, such as -1s:2s, because the time axes of the sessions do not overlap");
    }
    return new Timing(fromS, settings.binWidthS(), rows);
  }

  private static List<ConvertedSession> withSameLabels(List<ConvertedSession> sessions, Consumer<String> notes) {
    UnaryOperator<Rows> units = SessionLabels.ofTexts(sessions.stream().map(ConvertedSession::units).toList(), notes);
    UnaryOperator<Rows> trials = SessionLabels.ofTexts(sessions.stream().map(ConvertedSession::trials).toList(), notes);
    return sessions.stream().map(each -> each.with(units.apply(each.units()), trials.apply(each.trials()))).toList();
  }

  /** {@code respell}: changes the table of trials. */
  private Converted convert(Input input, ConversionSettings own, UnaryOperator<AttributeTable> respell) {
    RecordingSource source = input.reader.get();
    Recording recording = source.recording().withTrialTable(respell.apply(source.recording().trials().table()));
    Trials trials = recording.trials();
    List<SessionRows> parts = SessionRows.of(recording);
    List<ConvertedSession> sessions;
    if (parts.isEmpty()) {
      SessionRows rows = new SessionRows(input.name, Indices.all(recording.units().rows()), Indices.all(trials.count()));
      sessions = List.of(convert(source, rows, recording, own));
    } else {
      sessions = SessionPart.map(parts, part -> {
        SessionRows rows = new SessionRows((input.name.isEmpty() ? "" : input.name + "/") + part.name(), part.units(), part.trials());
        Recording selected = recording.select(rows.units(), rows.trials());
        String missing = rows.units().length == 0 ? "units" : rows.trials().length == 0 ? "trials" : "";
        return missing.isEmpty()
            ? convert(source, rows, selected, own)
            : ConvertedSession.leftOut(rows, selected.units(), selected.trials().table(), "it has no " + missing);
      }, input.name.isEmpty() ? done -> progress.advanced(PHASE, done, parts.size()) : _ -> {});
    }
    List<Integer> digest = switch (recording) {
      case SpikeRecording spikes -> List.of(spikes.times().length, Arrays.hashCode(spikes.times()));
      case BinnedRecording binned -> List.of(binned.counts().length, Arrays.hashCode(binned.counts()));
    };
    double[] startsS = recording.hasOneClock() ? trials.event(Trials.START) : new double[0];
    return new Converted(input, source.provenance(program, settings), source.notes(), trials, startsS, digest, sessions);
  }

  private ConvertedSession convert(RecordingSource source, SessionRows rows, Recording recording, ConversionSettings own) {
    try {
      return ConvertedSession.of(rows, recording.withUnits(recording.units().withConstant(SessionPart.COLUMN, rows.name())), own, spill);
    } catch (ConfigException e) {
      throw source.failure("session " + SafeText.printable(rows.name()) + ": ", e);
    }
  }

  /** Finds inputs with the same activity, or with trials at the same, irregular times. */
  private static Optional<String> doubt(List<Converted> all) {
    Map<Object, String> known = new HashMap<>();
    for (Converted each : all) {
      double[] starts = each.startsS;
      String original = known.putIfAbsent(each.digest, each.input.name);
      String other = known.putIfAbsent(DoubleBuffer.wrap(starts), each.input.name);
      long intervals = IntStream.range(1, starts.length).mapToLong(i -> Math.round(1000 * (starts[i] - starts[i - 1]))).distinct().count();
      if (original != null) {
        return Optional.of(
            "the sources of the sessions " + SessionNotes.names(List.of(original, each.input.name))
                + " have the same activity; check whether a file was copied by mistake");
      } else if (other != null && intervals > 2) {
        return Optional.of(
            "the sessions " + SessionNotes.names(List.of(other, each.input.name)) + " have trials at the same times. "
                + "If they were recorded together, say so with --simultaneous, or give them one name in the table of --sessions");
      }
    }
    return Optional.empty();
  }

  /** The sessions of all inputs, with their positions among the units and trials of all. */
  private List<ConvertedSession> sessions(List<Converted> all) {
    int folds = all.stream().flatMap(Converted::recordings).mapToInt(recording -> recording.folds().size()).max().orElse(0);
    boolean sameUnit = all.stream().mapToDouble(each -> each.trials.secondsPerUnit()).distinct().count() == 1;
    List<ConvertedSession> sessions = new ArrayList<>();
    Map<String, String> originals = new HashMap<>();
    for (Converted each : all) {
      int units = sessions.stream().mapToInt(earlier -> earlier.units().table().rows()).sum();
      int trials = sessions.stream().mapToInt(earlier -> earlier.trials().table().rows()).sum();
      for (ConvertedSession read : each.sessions) {
        AttributeTable table = read.trials().table();
        table = sameUnit ? table : table.withNumbers(TrialEvents.TIME_UNIT, _ -> each.trials.secondsPerUnit());
        ConvertedSession session = read.with(read.units().after(units), read.trials().with(table).after(trials));
        sessions.add(session.content().map(content -> usable(session, content, folds, originals)).orElse(session));
      }
    }
    return sessions;
  }

  /**
   * Leaves a session out if it could not be scored in each fold, or if it is a copy.
   *
   * @param originals the names of the earlier sessions by the checksums of their activity; a new one is added
   */
  private ConvertedSession usable(ConvertedSession session, Content content, int folds, Map<String, String> originals) {
    int own = content.recording().folds().size();
    if (own < folds) {
      return session.leftOut(
          settings.folds().column() == null
              ? "it has too few trials for the " + folds + " folds of the others; --folds 1 keeps it"
              : "--fold-column " + settings.folds().column() + " has " + own + " values, and " + folds + " in another session");
    }
    String original = originals.putIfAbsent(content.activityChecksum(), session.name());
    return original == null
        ? session
        : session.leftOut("it is a copy of session " + SafeText.printable(original) + ", with the same activity");
  }
}

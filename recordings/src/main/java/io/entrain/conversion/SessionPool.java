package io.entrain.conversion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.conversion.ConversionSettings.Window;
import io.entrain.experiment.ProgressListener;
import io.entrain.files.SafeText;
import io.entrain.files.SpillFile;
import io.entrain.recording.ConvertedRecording.Timing;
import io.entrain.recording.SessionNotes;
import io.entrain.recording.SessionPart;
import io.entrain.recording.TrialEvents;
import io.entrain.session.BinnedRecording;
import io.entrain.session.Note;
import io.entrain.session.Recording;
import io.entrain.session.SpikeRecording;
import io.entrain.session.Trials;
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
      Input input, ObjectNode provenance, List<Note> notes, double[] startsS, boolean hasTrials,
      List<Integer> digest, List<ConvertedSession> sessions) {
    Stream<AttributeTable> trials() {
      return sessions.stream().map(session -> session.trials().table());
    }

    /** The unit of the times in its table of trials, s. */
    double timeUnitS() {
      return provenance.path("settings").path(TrialEvents.TIME_UNIT).asDouble();
    }

    Stream<Timing> timings() {
      return sessions.stream().flatMap(session -> session.content().stream()).map(ConvertedSession.Content::timing);
    }
  }

  /** @throws ConfigException if the settings do not fit a session, or if no session is left */
  public Conversion convert(List<Input> inputs) {
    IntConsumer advanced = done -> progress.advanced(PHASE, done, inputs.size());
    List<Converted> first = SessionPart.map(inputs, input -> convert(input, settings, UnaryOperator.identity()), advanced);
    requireTrials(first);
    SessionNotes notes = new SessionNotes();
    List<Converted> all = harmonised(first, advanced, note -> notes.add("", note));
    all.forEach(each -> each.notes.forEach(note -> notes.add(each.input.name, note)));
    doubt(all).ifPresent(note -> notes.add("", note));
    List<ConvertedSession> sessions = withSameLabels(withoutCopies(sessions(all)), note -> notes.add("", note));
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
    return pooled.join(provenance(all)).withNotes(notes.merged());
  }

  /** A recording without trials counts as one trial, which is not what is meant if other sessions have trials. */
  private static void requireTrials(List<Converted> all) {
    List<String> without = all.stream().filter(each -> !each.hasTrials).map(each -> each.input.name).toList();
    if (!without.isEmpty() && without.size() < all.size()) {
      throw new ConfigException(
          "session " + SessionNotes.names(without)
              + ": has no trials, unlike the others; name them in the column trials of a table for --sessions");
    }
  }

  /** Converts those inputs again whose default window is longer than the common one, or that spell their conditions differently. */
  private List<Converted> harmonised(List<Converted> all, IntConsumer advanced, Consumer<String> notes) {
    List<Timing> timings = all.stream().flatMap(Converted::timings).distinct().toList();
    Optional<Timing> common = timings.size() > 1 ? Optional.of(overlap(timings)) : Optional.empty();
    ConversionSettings own =
        common.map(timing -> settings.with(Optional.of(new Window(timing.startS(), endS(timing))), settings.stimulations()))
            .orElse(settings);
    UnaryOperator<AttributeTable> respell =
        SessionLabels.respelling(all.stream().flatMap(Converted::trials).toList(), settings.conditions(), notes);
    Predicate<Converted> agrees = each -> common.map(timing -> each.timings().allMatch(timing::equals)).orElse(true)
        && each.trials().allMatch(table -> respell.apply(table).keys(settings.conditions()).equals(table.keys(settings.conditions())));
    return all.stream().allMatch(agrees)
        ? all
        : SessionPart.map(all, each -> agrees.test(each) ? each : convert(each.input, own, respell), advanced);
  }

  private static List<ConvertedSession> withSameLabels(List<ConvertedSession> sessions, Consumer<String> notes) {
    UnaryOperator<AttributeTable> units = SessionLabels.ofTexts(sessions.stream().map(each -> each.units().table()).toList(), notes);
    UnaryOperator<AttributeTable> trials = SessionLabels.ofTexts(sessions.stream().map(each -> each.trials().table()).toList(), notes);
    return sessions.stream().map(each -> each.withTables(units.apply(each.units().table()), trials.apply(each.trials().table()))).toList();
  }

  private static List<ConvertedSession> withoutCopies(List<ConvertedSession> sessions) {
    Map<String, String> originals = new HashMap<>();
    return sessions.stream().map(
        session -> session.content().map(content -> originals.putIfAbsent(content.activityChecksum(), session.name()))
            .map(original -> session.leftOut("it is a copy of session " + SafeText.printable(original) + ", with the same activity"))
            .orElse(session))
        .toList();
  }

  /** {@code respell}: changes the table of trials. */
  private Converted convert(Input input, ConversionSettings own, UnaryOperator<AttributeTable> respell) {
    RecordingSource source = input.reader.get();
    Recording recording = source.recording().withTrialTable(respell.apply(source.recording().trials().table()));
    List<SessionRows> parts = SessionRows.of(recording);
    List<ConvertedSession> sessions;
    if (parts.isEmpty()) {
      SessionRows rows = new SessionRows(
          input.name, IntStream.range(0, recording.units().rows()).toArray(), IntStream.range(0, recording.trials().count()).toArray());
      sessions = List.of(convert(source, rows, recording, own));
    } else {
      sessions = SessionPart.map(parts, part -> {
        SessionRows rows = new SessionRows((input.name.isEmpty() ? "" : input.name + "/") + part.name(), part.units(), part.trials());
        Recording selected = recording.select(rows.units(), rows.trials());
        return rows.units().length == 0 || rows.trials().length == 0
            ? ConvertedSession.leftOut(rows, selected, "it has no " + (rows.units().length == 0 ? "units" : "trials"))
            : convert(source, rows, selected, own);
      }, input.name.isEmpty() ? done -> progress.advanced(PHASE, done, parts.size()) : _ -> {});
    }
    double[] startsS = recording.hasOneClock() ? recording.trials().event(Trials.START) : new double[0];
    return new Converted(
        input, source.provenance(program, settings), source.notes(), startsS, recording.trials().count() > 0, digest(recording), sessions);
  }

  private static List<Integer> digest(Recording recording) {
    return switch (recording) {
      case SpikeRecording spikes -> List.of(spikes.times().length, Arrays.hashCode(spikes.times()));
      case BinnedRecording binned -> List.of(binned.counts().length, Arrays.hashCode(binned.counts()));
    };
  }

  private ConvertedSession convert(RecordingSource source, SessionRows rows, Recording recording, ConversionSettings own) {
    try {
      return ConvertedSession.of(rows, recording.withUnits(recording.units().withConstant(SessionPart.COLUMN, rows.name())), own, spill);
    } catch (ConfigException e) {
      throw source.failure("session " + SafeText.printable(rows.name()) + ": ", e);
    }
  }

  private static double endS(Timing timing) {
    return timing.startS() + timing.rows() * timing.binWidthS();
  }

  /** The whole bins that the default windows of all sessions have in common. */
  private Timing overlap(List<Timing> timings) {
    double fromS = timings.stream().mapToDouble(Timing::startS).max().orElseThrow();
    int rows = (int) ((timings.stream().mapToDouble(SessionPool::endS).min().orElseThrow() - fromS) / settings.binWidthS() + 1e-6);
    if (rows < 1) {
      throw new ConfigException("--window: must be given, such as -1s:2s, because the time axes of the sessions do not overlap");
    }
    return new Timing(fromS, settings.binWidthS(), rows);
  }

  /** Finds inputs with the same activity, or with trials at the same, irregular times. */
  private static Optional<Note> doubt(List<Converted> all) {
    Map<List<Integer>, String> originals = new HashMap<>();
    Map<DoubleBuffer, String> known = new HashMap<>();
    for (Converted each : all) {
      String original = originals.putIfAbsent(each.digest, each.input.name);
      if (original != null) {
        return Optional.of(
            Note.doubt(
                "the sources of the sessions " + SessionNotes.names(List.of(original, each.input.name))
                    + " have the same activity; check whether a file was copied by mistake"));
      }
      double[] starts = each.startsS;
      long intervals = IntStream.range(1, starts.length).mapToLong(i -> Math.round(1000 * (starts[i] - starts[i - 1]))).distinct().count();
      String other = known.putIfAbsent(DoubleBuffer.wrap(starts), each.input.name);
      if (other != null && intervals > 2) {
        return Optional.of(
            Note.doubt(
                "the sessions " + SessionNotes.names(List.of(other, each.input.name)) + " have trials at the same times. "
                    + "If they were recorded together, say so with --simultaneous, or give them one name in the table of --sessions"));
      }
    }
    return Optional.empty();
  }

  /** The sessions of all inputs. One with fewer folds than the others could not be scored in each fold. */
  private List<ConvertedSession> sessions(List<Converted> all) {
    int folds = all.stream().flatMap(each -> each.sessions.stream()).flatMap(session -> session.content().stream())
        .mapToInt(content -> content.fitted().size()).max().orElse(0);
    List<ConvertedSession> sessions = new ArrayList<>();
    boolean sameUnit = all.stream().mapToDouble(Converted::timeUnitS).distinct().count() == 1;
    int units = 0;
    int trials = 0;
    for (Converted each : all) {
      for (ConvertedSession read : each.sessions) {
        ConvertedSession session = sameUnit
            ? read
            : read.withTables(
                read.units().table(), read.trials().table().withConstant(TrialEvents.TIME_UNIT, AttributeTable.cell(each.timeUnitS())));
        int own = session.content().map(content -> content.fitted().size()).orElse(folds);
        String reason = settings.folds().column() == null
            ? "it has too few trials for the " + folds + " folds of the others; --folds 1 keeps it"
            : "--fold-column " + settings.folds().column() + " has " + own + " values, and " + folds + " in another session";
        sessions.add((own == folds ? session : session.leftOut(reason)).after(units, trials));
      }
      units += each.sessions.stream().mapToInt(session -> session.units().table().rows()).sum();
      trials += each.sessions.stream().mapToInt(session -> session.trials().table().rows()).sum();
    }
    return sessions;
  }

  /** That of the first input, with the files of all. */
  private static ObjectNode provenance(List<Converted> all) {
    ObjectNode json = all.getFirst().provenance;
    for (Converted each : all.subList(1, all.size())) {
      json.withArrayProperty("files").addAll(each.provenance.withArrayProperty("files"));
    }
    return json;
  }
}

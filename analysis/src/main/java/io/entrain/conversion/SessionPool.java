package io.entrain.conversion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.config.ConfigException;
import io.entrain.conversion.ConversionSettings.Window;
import io.entrain.experiment.ProgressListener;
import io.entrain.files.SafeText;
import io.entrain.files.SpillFile;
import io.entrain.recording.ConvertedRecording.Timing;
import io.entrain.recording.SessionNotes;
import io.entrain.recording.SessionPart;
import io.entrain.recording.TrialEvents;
import io.entrain.session.Recording;
import io.entrain.session.Trials;
import java.nio.DoubleBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Converts several sessions to one recording. Each is converted as it would be alone, and only a few are in memory at a time.
 *
 * @param program name and version of the program, which are stored with the result
 * @param spill must stay open until the result is written
 */
public record SessionPool(String program, ConversionSettings settings, SpillFile spill, ProgressListener progress) {
  private static final String PHASE = "converting sessions";

  /** A source with one session, or with several that a column tells apart. {@code name}: empty if it is the only source. */
  public record Input(String name, Supplier<RecordingSource> reader) {}

  /** A converted input. {@code startsS}: the beginnings of its trials, if they have one clock. */
  private record Converted(Input input, ObjectNode provenance, List<String> notes, double[] startsS, List<ConvertedSession> sessions) {
    Stream<Timing> timings() {
      return sessions.stream().flatMap(session -> session.content().stream()).map(ConvertedSession.Content::timing);
    }
  }

  /** @throws ConfigException if the settings do not fit a session, or if no session is left */
  public Conversion convert(List<Input> inputs) {
    IntConsumer advanced = done -> progress.advanced(PHASE, done, inputs.size());
    List<Converted> all = SessionPart.map(inputs, input -> convert(input, settings), advanced);
    List<Timing> timings = all.stream().flatMap(Converted::timings).distinct().toList();
    if (timings.size() > 1) {
      Timing common = overlap(timings);
      ConversionSettings shorter = settings.with(Optional.of(new Window(common.startS(), endS(common))), settings.stimulations());
      all = SessionPart.map(all, each -> each.timings().allMatch(common::equals) ? each : convert(each.input, shorter), advanced);
    }
    SessionNotes notes = new SessionNotes();
    all.forEach(each -> each.notes.forEach(note -> notes.add(each.input.name, note)));
    sameTrials(all).ifPresent(note -> notes.add("", note));
    List<ConvertedSession> sessions = sessions(all);
    sessions.forEach(session -> session.notes().forEach(note -> notes.add(session.name(), note)));
    if (sessions.stream().allMatch(session -> session.content().isEmpty())) {
      ConvertedSession first = sessions.getFirst();
      throw new ConfigException("no session is left; " + first.notes().getFirst() + " (session " + SafeText.printable(first.name()) + ")");
    }
    return new PooledRecording(sessions, settings, inputs.getFirst().name.isEmpty()).join(provenance(all)).withNotes(notes.lines());
  }

  private Converted convert(Input input, ConversionSettings own) {
    RecordingSource source = input.reader.get();
    Recording recording = source.recording();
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
    return new Converted(input, source.provenance(program, settings), source.notes(), startsS, sessions);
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

  /** Trials at the same, irregular times are those of one session. */
  private static Optional<String> sameTrials(List<Converted> all) {
    Map<DoubleBuffer, String> known = new HashMap<>();
    for (Converted each : all) {
      double[] starts = each.startsS;
      long intervals = IntStream.range(1, starts.length).mapToLong(i -> Math.round(1000 * (starts[i] - starts[i - 1]))).distinct().count();
      String other = known.putIfAbsent(DoubleBuffer.wrap(starts), each.input.name);
      if (other != null && intervals > 2) {
        return Optional.of(
            Readings.IN_DOUBT + "the sessions " + SessionNotes.names(List.of(other, each.input.name)) + " have trials at the same times. "
                + "If they were recorded together, say so with --simultaneous, or give them one name in the table of --sessions");
      }
    }
    return Optional.empty();
  }

  /** The sessions of all inputs. One that lacks a value of the user's column of folds could not be scored in each fold. */
  private List<ConvertedSession> sessions(List<Converted> all) {
    int folds = all.stream().flatMap(each -> each.sessions.stream()).flatMap(session -> session.content().stream())
        .mapToInt(content -> content.fitted().size()).max().orElse(0);
    List<ConvertedSession> sessions = new ArrayList<>();
    int units = 0;
    int trials = 0;
    for (Converted each : all) {
      for (ConvertedSession session : each.sessions) {
        int own = session.content().map(content -> content.fitted().size()).orElse(folds);
        String reason = "--fold-column " + settings.folds().column() + " has " + own + " values, and " + folds + " in another session";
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
    String unit = "/settings/" + TrialEvents.TIME_UNIT;
    for (Converted each : all.subList(1, all.size())) {
      if (!each.provenance.at(unit).equals(json.at(unit))) {
        throw new ConfigException(
            "the times of trials must have one unit in all sessions, but it is %s s in %s, and %s s in %s"
                .formatted(json.at(unit), json.get("source"), each.provenance.at(unit), each.provenance.get("source")));
      }
      json.withArrayProperty("files").addAll(each.provenance.withArrayProperty("files"));
    }
    return json;
  }
}

package io.entrain.job.convert;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.format.RecordingFormat;
import io.entrain.recordings.session.format.SessionReader;
import io.entrain.recordings.session.format.SourceFile;
import io.entrain.recordings.session.format.TrialFile;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.SourceOption;
import io.entrain.recordings.session.reading.TrialReader;
import io.entrain.recordings.signal.SignalReader.OwnFile;
import io.entrain.request.ConvertRequest;
import java.io.File;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the sessions of a conversion, each with its own options and trials. Thread-safe. */
final class StudyReader {
  private final ConvertRequest request;
  private final ConvertSources sources;
  private final ReadingHints hints;
  private final ConversionSettings settings;
  private final Optional<SessionTable> table;
  private final List<SessionSource> sessions;
  private final ReadingOptions common;
  /** An option that every source contradicts fills no gap, so it must be meant to correct them. */
  private final Map<SourceOption, Supplier<Boolean>> overrides = new EnumMap<>(SourceOption.class);
  /** A column "dataset" either names arrays, or describes the units, in all rows. */
  private final Supplier<Boolean> namesDatasets;
  /** The tables of trials, by their file and the options with which they were read. */
  private final Map<List<Object>, TrialTable> trialTables = new ConcurrentHashMap<>();

  private record TrialTable(SharedTrials trials, ReadingLog log) {}

  /** {@code hints}: those of the request, perhaps with answers to a question. */
  StudyReader(ConvertRequest request, ReadingHints hints, ConversionSettings settings) {
    this.hints = hints;
    this.request = request;
    this.settings = settings;
    sources = new ConvertSources(request);
    table = Optional.ofNullable(request.sessions).map(file -> new SessionTable(file, hints.given().sessionId));
    sessions = table.map(listed -> listed.sessions(request.blocks)).orElseGet(sources::sessions);
    List<SourceFile> files = sessions.stream().flatMap(session -> session.files().stream()).toList();
    sources.check(files, request.target());
    List<String> sessionId = table.filter(SessionTable::namesSessions).isPresent() ? List.of() : hints.given().sessionId;
    common = hints.resolve().withIds(new Identifiers(hints.given().unitId, hints.given().trialId, sessionId, request.by, request.align));
    namesDatasets = new Lazy<>(() -> files.stream().anyMatch(file -> file.hasOwnDataset(common)));
    for (SourceOption option : SourceOption.values()) {
      overrides
          .put(option, new Lazy<>(() -> files.stream().allMatch(file -> file.own().contains(option) || file.contradicts(option, common))));
    }
  }

  List<SessionSource> sessions() {
    return sessions;
  }

  /** What the user should know about the table of sessions. */
  List<Note> notes() {
    Optional<String> unused =
        Optional.ofNullable(request.trials).filter(_ -> sessions.stream().noneMatch(each -> each.trials().isEmpty()))
            .map(file -> "`trials` " + file + " has no effect: the table of sessions names the trials of each session");
    return Stream.concat(table.flatMap(SessionTable::note).stream(), unused.map(Note::finding).stream()).toList();
  }

  RecordingSource read(SessionSource session, ProgressListener progress) {
    List<SessionSource.Part> parts = session.parts();
    boolean blocks = request.blocks && parts.size() > 1;
    boolean ownTrials = blocks && session.trials().size() > 1;
    String file = ownTrials ? "" : trialsOf(session);
    SessionSource.Part naming = parts.stream().filter(part -> !part.trials().isEmpty()).findFirst().orElse(parts.getFirst());
    List<TrialReader> blockTrials =
        parts.stream().filter(_ -> blocks).map(part -> trials(ownTrials ? part.trials() : "", session, part.file())).toList();
    Path first = parts.getFirst().file().path();
    boolean chosen = !file.isEmpty() && session.files().stream().anyMatch(source -> isSame(source.path(), TrialPlace.of(file).file));
    RecordingFormat format = sources.isSingle()
        ? RecordingFormat.of(first)
        : new SessionReader(
            session.files(), blockTrials, option -> Objects.requireNonNull(overrides.get(option)).get(), namesDatasets::get, chosen);
    boolean unitGiven = hints.givesUnit() || session.files().stream().anyMatch(
        source -> !Collections.disjoint(source.own(), Set.of(SourceOption.TIME_UNIT, SourceOption.SAMPLING_RATE, SourceOption.SOURCE_BIN)));
    try {
      ReadingOptions options = common.withTrialTable(TrialPlace.of(file).table);
      return RecordingSource.read(format, first, trials(file, session, naming.file()), options, unitGiven, progress)
          .withSessions(settings, common.ids());
    } catch (ConfigException e) {
      for (SourceOption option : SourceOption.values()) {
        if (!sources.isSingle() && e.getMessage().contains(option.flag())) {
          throw new ConfigException(
              e.getMessage() + ". To set an option for one source alone, add a column such as " + option.column()
                  + " to a table for `sessions`",
              e);
        }
      }
      throw e;
    }
  }

  /** The sources of each session, by its name, or by "" if there is only one. Signals in the file of the trials have their clock. */
  Map<String, List<OwnFile>> ownFiles() {
    return sessions.stream().collect(Collectors.toMap(session -> sessions.size() > 1 ? session.name() : "", session -> {
      Path trials = trialsOf(session).isEmpty() ? session.files().getFirst().path() : TrialPlace.of(trialsOf(session)).file;
      return session.files().stream()
          .map(file -> new OwnFile(file.path(), isSame(file.path(), trials) ? 0 : file.over(common).trials().clockOffsetS())).toList();
    }));
  }

  private static boolean isSame(Path one, Path other) {
    return one.toAbsolutePath().normalize().equals(other.toAbsolutePath().normalize());
  }

  private String trialsOf(SessionSource session) {
    return session.trials().stream().findFirst().orElse(Objects.requireNonNullElse(request.trials, ""));
  }

  /** A file, and perhaps a table in it, as in {@code a.nwb:/intervals/b}. */
  private record TrialPlace(Path file, Optional<String> table) {
    static TrialPlace of(String text) {
      int colon = new File(text).exists() ? -1 : text.lastIndexOf(":/");
      return colon > 1 // not that of C:/data
          ? new TrialPlace(Path.of(text.substring(0, colon)), Optional.of(text.substring(colon + 1)))
          : new TrialPlace(Path.of(text), Optional.empty());
    }
  }

  /** {@code source}: the one whose options hold for the trials, too. */
  private TrialReader trials(String file, SessionSource session, SourceFile source) {
    if (file.isEmpty()) {
      return TrialReader.NONE;
    }
    TrialPlace place = TrialPlace.of(file);
    List<SessionSource> users = sessions.stream().filter(other -> other == session || trialsOf(other).equals(file)).toList();
    return (given, log) -> {
      // A table that sessions share has one unit of time, whatever the units of their spikes are.
      ReadingOptions options =
          (users.size() > 1 && !source.own().contains(SourceOption.EVENT_TIME_UNIT) ? given : source.over(given))
              .withTrialTable(place.table);
      TrialTable read = trialTables.computeIfAbsent(List.of(file, options, users.getFirst().name(), users.size()), _ -> {
        ReadingLog own = new ReadingLog();
        AttributeTable described = AttributeTable.concatenate(users.stream().map(SessionSource::description).toList());
        return new TrialTable(new SharedTrials(TrialFile.read(place.file, options, own), described), own);
      });
      if (table.isEmpty() && users.size() > 1 && !read.trials.namesSessions()) {
        throw new ConfigException(
            "`trials` " + file + ": is one table for " + users.size() + " sources. If they were recorded together, say so with "
                + "`simultaneous`, or with `blocks` if they have the same units. If they are separate sessions, give the trials a column "
                + "session with the names of their files, or list sources and trials in a table for `sessions`");
      }
      log.addAll(read.log);
      return Optional.of(read.trials.of(users.indexOf(session), log));
    };
  }
}

package io.entrain.recordings.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.entrain.config.ConfigException;
import io.entrain.config.UnknownColumnException;
import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.IoFailures;
import io.entrain.files.Json;
import io.entrain.files.Sha256;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.PlausibilityChecks;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.RepeatedSpikes;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.format.RecordingFormat;
import io.entrain.recordings.session.format.TrialFile;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.Misreading;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Silence;
import io.entrain.recordings.session.reading.TrialReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A recording that was read and checked.
 *
 * @param files all files that were read
 * @param notes findings and notes for the user, one line each
 * @param parts what each part of the recording was read as
 */
public record RecordingSource(
    Path path, String format, Recording recording, List<Path> files, List<Note> notes, List<ReadingLog.Part> parts) {
  /** The window in the settings if none was given. */
  public static final String SHORTEST_TRIAL = "to the end of the shortest trial";

  public RecordingSource {
    files = List.copyOf(files);
    notes = List.copyOf(notes);
    parts = List.copyOf(parts);
  }

  /** A recording whose parts are not known. */
  public RecordingSource(Path path, String format, Recording recording, List<Path> files, List<Note> notes) {
    this(path, format, recording, files, notes, List.of());
  }

  /**
   * Reads a file or folder.
   *
   * @param trials table of the trials, as a CSV file, or an NWB file that has them; empty: those of the recording
   * @param unitGiven whether the user said in which unit the times are; then it is not questioned
   * @throws ConfigException if the options do not fit the files, or the result cannot be true
   */
  public static RecordingSource read(
      Path path, Optional<Path> trials, ReadingOptions options, boolean unitGiven, ProgressListener progress) {
    TrialReader reader = (given, log) -> trials.map(file -> TrialFile.read(file, given, log));
    return read(RecordingFormat.of(path), path, reader, options, unitGiven, progress);
  }

  /** The same in a given format. */
  public static RecordingSource read(
      RecordingFormat format, Path path, TrialReader trials, ReadingOptions options, boolean unitGiven, ProgressListener progress) {
    return naming(path, () -> readFiles(format, path, trials, options, unitGiven, progress, true));
  }

  /** As {@link #read}, for a first look: a result that cannot be true gives a note, not an error. */
  public static RecordingSource inspect(Path path, ReadingOptions options, boolean unitGiven, ProgressListener progress) {
    RecordingFormat format = RecordingFormat.of(path);
    return naming(path, () -> readFiles(format, path, TrialReader.NONE, options, unitGiven, progress, false));
  }

  /** Takes a step. If it fails because settings do not fit the recording, the message names the recording. */
  private static <T> T naming(Path path, Supplier<T> step) {
    try {
      return step.get();
    } catch (ConfigException e) {
      throw new ConfigException(path + ": " + e.getMessage(), e);
    }
  }

  /** {@code strict}: whether a sign that the files were misread is refused, and not only noted. */
  private static RecordingSource readFiles(
      RecordingFormat format, Path path, TrialReader trials, ReadingOptions options, boolean unitGiven, ProgressListener progress,
      boolean strict) {
    progress.advanced("reading", 0, 1);
    ReadingLog log = new ReadingLog();
    Recording joined = trials.join((given, target) -> format.open(path, given, target), options, log);
    double offsetS = options.trials().clockOffsetS();
    Recording recording = withoutRepeats(offsetS == 0 ? joined : joined.shifted(offsetS), log);
    boolean unitKnown = unitGiven || recording instanceof BinnedRecording && options.binWidthS().isPresent();
    List<Note> notes = new ArrayList<>();
    Misreading.of(recording, unitKnown, log.assumed()).ifPresent(finding -> {
      if (strict) {
        throw Question.refusal(finding.toString(), Misreading.answers(finding, recording));
      }
      notes.add(Note.finding(finding.toString()));
    });
    notes.addAll(log.notes());
    PlausibilityChecks.of(recording).forEach(finding -> notes.add(Note.finding(finding.toString())));
    progress.advanced("reading", 1, 1);
    return new RecordingSource(path, format.nameOf(path), recording, log.files(), notes, log.parts());
  }

  private static Recording withoutRepeats(Recording recording, ReadingLog log) {
    if (!(recording instanceof SpikeRecording listed)) {
      return recording;
    }
    SpikeRecording once = RepeatedSpikes.removedFrom(listed);
    if (once.times().length < listed.times().length) {
      log.note("repeated-spikes: " + (listed.times().length - once.times().length) + " spikes are listed again; each counts once");
    }
    return once;
  }

  /** The Python client saves data from memory in a folder with a random name, which would make equal conversions differ. */
  private static String recordedName(Path file) {
    Path folder = file.getParent();
    boolean temporary = folder != null && String.valueOf(folder.getFileName()).startsWith("entrain-arguments-");
    return String.valueOf(temporary ? file.getFileName() : file);
  }

  /** Where the result comes from, as JSON: the program, all files with their digests, and all settings. */
  ObjectNode provenance(String program, ConversionSettings settings) {
    ObjectNode json = Json.of(Map.of("program", program)).put("source", recordedName(path)).put("format", format);
    ArrayNode list = json.putArray("files");
    for (Path file : files) {
      try {
        list.addObject().put("file", recordedName(file)).put("sha256", Sha256.fingerprint(file));
      } catch (IOException e) {
        throw IoFailures.reading(file, e);
      }
    }
    String window = settings.window().map(own -> own.fromS() + "s:" + own.toS() + "s").orElse(SHORTEST_TRIAL);
    ObjectNode given = json.putObject("settings")
        .put(TrialEvents.ALIGNMENT, settings.alignment())
        .put(TrialEvents.TIME_UNIT, recording.trials().secondsPerUnit())
        .put("window", window)
        .put("bin_s", settings.binWidthS())
        .put(TrialEvents.SMOOTHING, settings.smoothing().toString())
        .put("keep_units", settings.units().orElse(""))
        .put("keep_trials", settings.trials().orElse(""))
        .put("by", String.join(",", settings.conditions()))
        .set("folds", folds(settings.folds()));
    if (settings.silence() == Silence.KEEP || settings.silence() == Silence.DROP) {
      given.put(settings.silence() == Silence.KEEP ? "keep_silence" : "drop_silence", true);
    }
    for (StimulatedTrials each : settings.stimulations()) {
      ObjectNode row = given.withArrayProperty("stimulations").addObject().put("name", each.name()).put("trials", each.trials())
          .put("units", each.units()).put("from", each.from()).put("to", each.to());
      each.dose().direction().ifPresent(direction -> row.put("direction", direction.text()));
      each.dose().intensity().ifPresent(intensity -> row.put("intensity", intensity));
    }
    return json;
  }

  /**
   * The number of interleaved folds, or a text for other ones. All rules share one setting, because a setting that only one of two files
   * has does not tell them apart.
   */
  private static JsonNode folds(FoldRule rule) {
    if (rule.column() != null) {
      return TextNode.valueOf("column " + rule.column());
    }
    return rule.contiguous() ? TextNode.valueOf(rule.wanted() + " contiguous") : IntNode.valueOf(rule.wanted());
  }

  /** Returns this source with the column {@code session} for its units and trials, if other columns divide them into sessions. */
  public RecordingSource withSessions(ConversionSettings settings, Identifiers given) {
    List<Note> all = new ArrayList<>(notes);
    try {
      Recording divided = new SessionColumns(recording, settings, given).resolve(text -> all.add(Note.finding(text)));
      return new RecordingSource(path, format, divided, files, all, parts);
    } catch (ConfigException e) {
      throw failure("", e);
    }
  }

  /** Whether the units and trials have a column that divides them into sessions, which {@link SessionPool} converts. */
  public boolean hasSessions() {
    return !SessionRows.of(recording).isEmpty();
  }

  /**
   * Computes the targets of a single session.
   *
   * @param program name and version of the program, which are stored with the result
   */
  public Conversion convert(String program, ConversionSettings settings, ProgressListener progress) {
    try {
      settings.requireKnownValues(recording.units(), recording.trials().table());
      List<Note> found = new ArrayList<>();
      SessionRows.whyUnused(recording).map(Note::finding).ifPresent(found::add);
      Recording prepared = Preparation.of(recording, settings, found::add);
      Lazy<Conversion> conversion = new Lazy<>(() -> Converter.convert(prepared, settings, "", progress));
      var provenance = Parallel.beside(conversion::get, () -> provenance(program, settings));
      return RecordingIdentity.complete(conversion.get(), provenance, settings, found);
    } catch (ConfigException e) {
      throw failure("", e);
    }
  }

  /** Adds the name of the source to a refusal, and the notes that may explain it: doubts, and columns that could not be read. */
  ConfigException failure(String place, ConfigException cause) {
    boolean missing = UnknownColumnException.isCauseOf(cause);
    String hints = notes.stream().filter(note -> note.kind() == Note.Kind.DOUBT || missing && note.kind() == Note.Kind.OMISSION)
        .map(note -> ". " + note.text()).collect(Collectors.joining());
    return new ConfigException(path + ": " + place + cause.getMessage() + hints, cause);
  }
}

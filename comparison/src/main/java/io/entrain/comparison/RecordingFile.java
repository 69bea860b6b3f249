package io.entrain.comparison;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Lazy;
import io.entrain.files.IoFailures;
import io.entrain.files.Sha256;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.conversion.ConversionAdvice;
import io.entrain.recordings.conversion.TraceScales;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The recording of a job. Each of its parts is read when it is first needed, and then shared by all steps of the job. Thread-safe. */
public final class RecordingFile {
  private final Path path;
  private final long modifiedMs;
  private final Lazy<Optional<Session>> session;
  private final Lazy<Boolean> hasTrials;
  private final Lazy<List<SessionTrials>> trials;
  private final Map<Integer, List<SessionTrials>> scaledTrials = new ConcurrentHashMap<>();
  private final Lazy<String> sha256;

  /** The file need not exist, and need not be a converted recording. */
  public RecordingFile(Path path) {
    this.path = path;
    modifiedMs = path.toFile().lastModified();
    session = new Lazy<>(() -> ConvertedRecording.session(path));
    hasTrials = new Lazy<>(() -> ConvertedRecording.hasTrials(path));
    trials = new Lazy<>(() -> SessionTrials.of(path, session()));
    sha256 = new Lazy<>(this::computeSha256);
  }

  public Path path() {
    return path;
  }

  /** The time of the last modification of the file before it was opened. */
  public long modifiedMs() {
    return modifiedMs;
  }

  /** Returns this recording, or opens the file again if it has been replaced, as may happen during a long training. */
  public RecordingFile reopenIfModified() {
    return path.toFile().lastModified() == modifiedMs ? this : new RecordingFile(path);
  }

  /** The description of the recording; empty if the file is missing, or is not a converted recording. */
  public Optional<Session> sessionIfConverted() {
    return session.get();
  }

  /**
   * The description of the recording.
   *
   * @throws ConfigException if the file is not a converted recording; the message says how to convert it
   */
  public Session session() {
    return sessionIfConverted().orElseGet(() -> ConversionAdvice.session(path));
  }

  /** Whether the file has the activity in single trials, and not only mean rates. */
  public boolean hasTrials() {
    return hasTrials.get();
  }

  /**
   * All single trials of each session. Imaged traces have the scale that the time outside of a fold gives them.
   *
   * @param heldOutFold from 1; 0: none
   */
  public List<SessionTrials> trials(int heldOutFold) {
    List<SessionTrials> stored = trials.get();
    AttributeTable units = session().neurons();
    return scaledTrials.computeIfAbsent(heldOutFold, fold -> scaled(stored, units, fold));
  }

  /** The trials of all sessions, scaled for a held-out fold. Those of a single session are kept in memory. */
  private static List<SessionTrials> scaled(List<SessionTrials> sessions, AttributeTable units, int fold) {
    double[] all = TraceScales.of(units, fold);
    return sessions.stream().map(session -> {
      double[] factors = Arrays.stream(session.part().neurons()).mapToDouble(unit -> all[unit]).toArray();
      if (Arrays.stream(factors).allMatch(factor -> factor == 1)) {
        return session;
      }
      SessionTrials scaled = session.map(recorded -> scaled(recorded, factors));
      return sessions.size() == 1 ? scaled.keptInMemory() : scaled;
    }).toList();
  }

  private static SpikeTrains scaled(SpikeTrains recorded, double[] factors) {
    List<Trial> trials = recorded.trials().stream().map(trial -> {
      double[] counts = Vectors.of(trial.neurons().length, i -> trial.count(i) * factors[trial.neurons()[i]]);
      return new Trial(trial.task(), trial.fold(), trial.timesMs(), trial.neurons(), counts, trial.observedMs(), trial.startsS());
    }).toList();
    return new SpikeTrains(recorded.neurons(), recorded.periodMs(), recorded.binMs(), trials);
  }

  /** The first 64 bits of the SHA-256 of the file, in hexadecimal digits. */
  public String sha256() {
    return sha256.get();
  }

  private String computeSha256() {
    try {
      return Sha256.fingerprint(path);
    } catch (IOException e) {
      throw IoFailures.reading(path, e);
    }
  }

  /** The path, for messages. */
  @Override
  public String toString() {
    return path.toString();
  }
}

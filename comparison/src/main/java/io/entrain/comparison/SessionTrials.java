package io.entrain.comparison;

import io.entrain.engine.parallel.Lazy;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.SessionPart;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** The recorded trials of a session. Those of pooled sessions are read whenever they are needed, so that only a few are in memory. */
public record SessionTrials(SessionPart part, Supplier<SpikeTrains> reader) {
  /** All sessions of a converted recording that has single trials. */
  public static List<SessionTrials> of(Path file, Session recording) {
    List<SessionPart> parts = SessionPart.of(recording);
    return parts.stream().map(part -> {
      Supplier<SpikeTrains> reader = () -> read(file, part);
      return new SessionTrials(part, parts.size() == 1 ? new Lazy<>(reader) : reader);
    }).toList();
  }

  /** Trials that are a whole recording. */
  public static SessionTrials of(SpikeTrains trials) {
    return new SessionTrials(SessionPart.whole(trials.neurons(), trials.trials().size(), trials.tasks()), () -> trials);
  }

  private static SpikeTrains read(Path file, SessionPart part) {
    SpikeTrains trials = SpikeTrains.read(file, part.group());
    boolean matches =
        trials.neurons() == part.neurons().length && trials.trials().stream().allMatch(trial -> part.ownTask(trial.task()) >= 0);
    if (!matches && !part.group().isEmpty()) {
      throw new DataFileException(
          file, "group " + part.group(), "must have the neurons and conditions of session " + SafeText.quoted(part.name()));
    }
    return trials;
  }

  /** The trials, with the session's own numbers of neurons, and with the tasks of the whole recording. */
  public SpikeTrains read() {
    return reader.get();
  }
}

package io.entrain.comparison;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.parallel.Lazy;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.conversion.TrialWindows;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The recorded trials of a session. Those of pooled sessions are read whenever they are needed, so that only a few are in memory.
 *
 * @param reader returns all trials, but may leave out the activity of those outside the chosen folds, which count from 0
 */
public record SessionTrials(SessionPart part, Function<IntPredicate, SpikeTrains> reader) {
  /** All sessions of a converted recording that has single trials. */
  public static List<SessionTrials> of(Path file, Session recording) {
    List<SessionPart> parts = SessionPart.of(recording);
    return parts.stream().map(part -> {
      Lazy<double[]> startsS = new Lazy<>(() -> TrialWindows.stored(file, recording, part).fromS());
      SessionTrials session = new SessionTrials(part, folds -> withStarts(read(file, part, folds), startsS.get()));
      return parts.size() == 1 ? session.keptInMemory() : session;
    }).toList();
  }

  /** Trials that are a whole recording. */
  public static SessionTrials of(SpikeTrains trials) {
    return new SessionTrials(SessionPart.whole(trials.neurons(), trials.trials().size(), trials.tasks()), _ -> trials);
  }

  /** The same trials, which are read only once. */
  SessionTrials keptInMemory() {
    Lazy<SpikeTrains> all = new Lazy<>(this::read);
    return new SessionTrials(part, _ -> all.get());
  }

  /** The same session, whose trials are changed as they are read. */
  SessionTrials map(UnaryOperator<SpikeTrains> change) {
    return new SessionTrials(part, reader.andThen(change));
  }

  private static SpikeTrains read(Path file, SessionPart part, IntPredicate folds) {
    SpikeTrains trials = SpikeTrains.read(file, part.group(), folds);
    boolean matches =
        trials.neurons() == part.neurons().length && trials.trials().stream().allMatch(trial -> part.ownTask(trial.task()) >= 0);
    if (!matches && !part.group().isEmpty()) {
      throw new DataFileException(
          file, "group " + part.group(), "must have the neurons and conditions of session " + SafeText.quoted(part.name()));
    }
    return trials;
  }

  private static SpikeTrains withStarts(SpikeTrains stored, double[] startsS) {
    List<Trial> trials = stored.trials();
    return startsS.length != trials.size() || Arrays.stream(startsS).allMatch(Double::isNaN)
        ? stored
        : new SpikeTrains(
            stored.neurons(), stored.periodMs(), stored.binMs(),
            IntStream.range(0, startsS.length).mapToObj(i -> trials.get(i).startingAt(startsS[i])).toList());
  }

  /** The trials, with the session's own numbers of neurons, and with the tasks of the whole recording. */
  public SpikeTrains read() {
    return reader.apply(_ -> true);
  }

  /** The trials of a fold, which counts from 1; all trials if it is 0. */
  public SpikeTrains inFold(int fold) {
    return reader.apply(own -> fold == 0 || own == fold - 1).inFold(fold);
  }

  /** The trials outside of a fold, which counts from 1; all trials if it is 0. */
  public SpikeTrains withoutFold(int fold) {
    return reader.apply(own -> own != fold - 1).withoutFold(fold);
  }

  /** All trials without their activity, which is not read. */
  public SpikeTrains outline() {
    SpikeTrains all = reader.apply(_ -> false);
    List<Trial> empty = all.trials().stream().map(Trial::withoutActivity).toList();
    return new SpikeTrains(all.neurons(), all.periodMs(), all.binMs(), empty);
  }
}

package io.entrain.fit.data;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.RecordingFile;
import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.hdf5.Hdf5File;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.TrialSignals;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * The trials and stimulations of a recording that a network may learn: all but those of the held-out fold and of the predicted
 * stimulations. The split is made here, and the steps of a fit get no other trials. Thread-safe.
 */
public final class TrainingSet {
  private final RecordingFile recording;
  private final int heldOutFold;
  private final Session description;
  private final SessionEstimator.Runner runner;

  private TrainingSet(RecordingFile recording, int heldOutFold, Session description, SessionEstimator.Runner runner) {
    this.recording = recording;
    this.heldOutFold = heldOutFold;
    this.description = description;
    this.runner = runner;
  }

  /**
   * Splits a converted recording.
   *
   * @param heldOutFold from 1; 0: none
   * @param predicted the names of the stimulations that are not learned, besides those that the file marks so
   * @throws ConfigException if the recording has no stimulation of such a name
   */
  public static TrainingSet of(RecordingFile recording, int heldOutFold, List<String> predicted) {
    Session all = recording.session();
    List<String> known = all.stimulations().stream().map(Stimulation::name).distinct().toList();
    for (String name : predicted) {
      if (!known.contains(name)) {
        throw new ConfigException(
            "--predict " + name + ": must be a stimulation of the recording; "
                + (known.isEmpty() ? "it has none" : "these are " + String.join(", ", known)));
      }
    }
    List<Stimulation> stimulations =
        all.stimulations().stream().map(stimulation -> predicted.contains(stimulation.name()) ? stimulation.with(false) : stimulation)
            .toList();
    Session description = new Session(all.neurons(), all.trials(), all.tasks(), all.timing(), stimulations, all.provenance());
    return new TrainingSet(recording, heldOutFold, description, SessionEstimator.Runner.LOCAL);
  }

  /** The same trials, whose estimates another runner computes. */
  public TrainingSet with(SessionEstimator.Runner other) {
    return new TrainingSet(recording, heldOutFold, description, other);
  }

  /** Computes estimates from these trials, and returns them in order. {@code phase}: the name of the work for the listener. */
  public <R> List<R> estimate(List<SessionEstimator<R>> estimators, String phase, ProgressListener progress) {
    return runner.run(this, estimators, phase, progress);
  }

  /** The path of the recording, for messages. */
  public Path path() {
    return recording.path();
  }

  /** The units, conditions and events of the whole recording, without any activity. Each stimulation says whether it is learned. */
  public Session description() {
    return description;
  }

  /** From 1; 0: none. */
  public int heldOutFold() {
    return heldOutFold;
  }

  /** The signals of all trials, which say nothing of the spikes. The recording must have some. */
  public TrialSignals signals() {
    try (Hdf5File file = Hdf5File.open(path())) {
      return TrialSignals.read(file);
    }
  }

  public List<Stimulation> learnedStimulations() {
    return description.stimulations().stream().filter(Stimulation::learned).toList();
  }

  /** The training trials of each session; empty if the recording has mean rates only. */
  public List<TrainingTrials> sessions() {
    return recording.hasTrials()
        ? recording.trials(heldOutFold).stream().map(session -> new TrainingTrials(session, heldOutFold, description.stimulations()))
            .toList()
        : List.of();
  }

  /** The training trials of the session with this name. */
  public TrainingTrials session(String name) {
    return sessions().stream().filter(session -> session.part().name().equals(name)).findFirst().orElseThrow();
  }

  /** The number of trials of a task that a session has outside of the held-out fold. */
  public long trialCount(SessionPart session, int task) {
    AttributeTable trials = description.trials();
    return Arrays.stream(session.trials()).filter(trial -> trials.number(ConvertedRecording.TASK, trial) == task + 1)
        .filter(trial -> heldOutFold == 0 || trials.number("fold", trial) != heldOutFold).count();
  }

  /** The smoothed PSTHs that the conversion has stored for the trials outside of the held-out fold. */
  public RateTable smoothedPsths() {
    return RateTable.ofStored(ConvertedRecording.rates(path(), heldOutFold), description.neurons().rows());
  }
}

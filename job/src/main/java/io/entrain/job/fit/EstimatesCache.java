package io.entrain.job.fit;

import io.entrain.comparison.RecordingFile;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.fit.data.SessionEstimator;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.network.Estimates;
import io.entrain.job.DividedWork;
import io.entrain.job.JobContext;
import io.entrain.job.task.EstimationTasks;
import io.entrain.job.task.TaskRecording;
import io.entrain.recordings.SessionPart;
import io.entrain.request.FitSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Makes each training set of a recording once, so that the stages of a fit, and the fits of a fold, share its estimates. Thread-safe. */
final class EstimatesCache {
  private record Split(int heldOutFold, List<String> predicted) {}

  private final RecordingFile recording;
  private final Function<Split, SessionEstimator.Runner> runners;
  private final Map<Split, Estimates> estimates = new ConcurrentHashMap<>();

  /** A cache whose estimates are computed in this process, and are only in its memory. */
  EstimatesCache(RecordingFile recording) {
    this.recording = recording;
    runners = _ -> SessionEstimator.Runner.LOCAL;
  }

  /** A cache for a single fit. The estimates of pooled sessions are tasks of its job, and are stored in its directory. */
  EstimatesCache(RecordingFile recording, Path directory, JobContext context) {
    this.recording = recording;
    runners = split -> new SessionEstimator.Runner() {
      @Override
      public <R> List<R> run(TrainingSet training, List<SessionEstimator<R>> estimators, String phase, ProgressListener progress) {
        if (estimators.size() < 2) {
          return LOCAL.run(training, estimators, phase, progress);
        }
        Map<String, Integer> sizes =
            SessionPart.of(training.description()).stream().collect(Collectors.toMap(SessionPart::name, part -> part.neurons().length));
        EstimationTasks<R> tasks = new EstimationTasks<>(
            TaskRecording.of(recording), split.heldOutFold, split.predicted, phase, estimators,
            estimators.stream().map(each -> each.sessions().stream().mapToInt(sizes::get).sum()).toList());
        return DividedWork
            .ofSessions(directory.resolve(DividedWork.FOLDER), tasks, (task, _) -> estimators.get(task).estimate(training), phase, context);
      }
    };
  }

  /** {@code heldOutFold}: from 1; 0: none. */
  Estimates of(int heldOutFold, FitSpec spec) {
    return estimates.computeIfAbsent(
        new Split(heldOutFold, spec.predict),
        split -> new Estimates(TrainingSet.of(recording, split.heldOutFold, split.predicted).with(runners.apply(split))));
  }
}

package io.entrain.fit.data;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.SessionPart;
import java.util.List;

/** An estimate from the training trials of one session, or of a few small ones. It is a record, so any process can compute it. */
public interface SessionEstimator<R> {
  /** The names of its sessions. */
  List<String> sessions();

  Class<R> resultType();

  R estimate(TrainingSet training);

  /** Computes the estimates of several sessions, each with the same result wherever this happens. */
  interface Runner {
    /** Computes them in this process. */
    Runner LOCAL = new Runner() {
      @Override
      public <R> List<R> run(TrainingSet training, List<SessionEstimator<R>> estimators, String phase, ProgressListener progress) {
        return SessionPart.map(estimators, each -> each.estimate(training), done -> progress.advanced(phase, done, estimators.size()));
      }
    };

    /** Returns the results in order. {@code phase}: the name of the work for the listener. */
    <R> List<R> run(TrainingSet training, List<SessionEstimator<R>> estimators, String phase, ProgressListener progress);
  }
}

package io.entrain.job.fit;

import io.entrain.conversion.RecordingFile;
import io.entrain.fit.FitSpec;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.network.Estimates;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Makes each training set of a recording once, so that the stages of a fit, and the fits of a fold, share its estimates. Thread-safe. */
final class EstimatesCache {
  private record Split(int heldOutFold, List<String> predicted) {}

  private final RecordingFile recording;
  private final Map<Split, Estimates> estimates = new ConcurrentHashMap<>();

  EstimatesCache(RecordingFile recording) {
    this.recording = recording;
  }

  /** {@code heldOutFold}: from 1; 0: none. */
  Estimates of(int heldOutFold, FitSpec spec) {
    return estimates.computeIfAbsent(
        new Split(heldOutFold, spec.predict()), split -> new Estimates(TrainingSet.of(recording, split.heldOutFold, split.predicted)));
  }
}

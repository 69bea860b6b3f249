package io.entrain.job.fit;

import io.entrain.config.ConfigException;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.method.FitMethod;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.request.FitSpec;
import org.jspecify.annotations.Nullable;

/** The options of a fit, as far as they depend on its method. The class of the options cannot name it, because the help would load it. */
record MethodOptions(FitMethod method) {
  /** The method that learns a recording with these inputs; null: the default ones. */
  static MethodOptions of(@Nullable Inputs inputs, Session recording) {
    return new MethodOptions(RecordedNetwork.method(inputs).forRecording(recording));
  }

  /** Throws a {@link ConfigException} unless a network of the method can have what the options ask for. */
  void requireSupported(FitSpec spec) {
    method.requireSupported(
        new FitMethod.Options(spec.couplings, Boolean.TRUE.equals(spec.variability), spec.excitatory != null, spec.hidden));
  }

  /** The options as a fit stores them. If the method never has couplings and trial currents, they say so. */
  FitSpec resolved(FitSpec spec) {
    if (method.connectsRecordedUnits()) {
      return spec;
    }
    requireSupported(spec);
    FitSpec resolved = spec.withVariability(false);
    resolved.noCouplings = true;
    return resolved;
  }
}

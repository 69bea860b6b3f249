package io.entrain.job.sweep;

import io.entrain.config.loading.GivenSettings;
import io.entrain.files.RunLock;
import io.entrain.fit.calibration.CouplingFallback;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.variability.RecordedVariability;
import io.entrain.job.CalibrationStage;
import io.entrain.job.InitJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.TestJob;
import io.entrain.job.TrainJob;
import io.entrain.job.Warning;
import io.entrain.job.variant.SweepSteps;
import io.entrain.request.TestRequest;
import io.entrain.result.provenance.Provenance;
import io.entrain.training.LoopSummary;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingListener;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.initialisation.InitOptions;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Initialises, trains and tests a network of a sweep on one thread, with the trainer and the hardware of the job. It reports the loops
 * of its training, and all warnings under the name of the network.
 *
 * @param options what the networks are initialised with, besides their settings
 * @param variability what trial currents are to reproduce; empty: the networks have none
 * @param overrides those with which the original was fitted
 * @param givesUpCouplings whether the calibration may do so, as that of the original has
 */
record SweepStages(
    JobContext context, InitOptions options, Provenance provenance, Optional<RecordedVariability> variability, DesignOverrides overrides,
    boolean givesUpCouplings) implements SweepSteps {
  private static final TrainingListener SILENT = new TrainingListener() {};

  @Override
  public void initialise(Path network, GivenSettings settings) {
    InitOptions own = options.with(settings);
    reportingTo(network, SILENT).run(reporter -> {
      if (provenance.pilotRun() == null) {
        return InitJob.initialise(network, own, provenance, reporter);
      }
      try (RunLock _ = RunLock.forCommand(network, reporter::warn)) {
        CalibrationStage calibration = new CalibrationStage(network, own.settings(), overrides, reporter);
        if (!calibration.hasDraft()) {
          calibration.writeDraft(own, provenance);
        }
        CouplingFallback fallback =
            givesUpCouplings ? new CouplingFallback((_, message) -> reporter.warn(Warning.Kind.COUPLINGS, message)) : null;
        calibration.run(calibration.designOfDraft(), fallback, variability, _ -> {});
        calibration.discard();
        return network;
      }
    });
  }

  @Override
  public void train(Path network, int lastLoop, TrainingListener listener) {
    TrainJob.run(new TrainJob.Request(network, TrainOptions.ofLoops(lastLoop), true), reportingTo(network, listener));
  }

  @Override
  public void test(Path network, int trials) {
    TestRequest request = TestRequest.of(network, trials);
    request.restore = new RestorePoint.Latest().text();
    TestJob.run(request, reportingTo(network, SILENT));
  }

  @Override
  public String outOfMemory(long estimatedBytes) {
    return context.otherNodes().outOfMemory(estimatedBytes);
  }

  @Override
  public boolean retriesWhenLocked() {
    return context.otherNodes().isCluster();
  }

  private JobContext reportingTo(Path network, TrainingListener training) {
    return context.withThreads(1).with(new JobListener() {
      @Override
      public void loopCompleted(LoopSummary summary) {
        training.loopCompleted(summary);
      }

      @Override
      public void warn(Warning warning) {
        context.listener().warn(new Warning(warning.kind(), network.getFileName() + ": " + warning.message()));
      }

      @Override
      public boolean stopRequested() {
        return training.stopRequested();
      }

      @Override
      public boolean cancelRequested() {
        return context.listener().cancelRequested();
      }
    });
  }
}

package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static picocli.CommandLine.populateCommand;

import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.method.FitSettings;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.job.CoupledRecording;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.sweep.SweepJob;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.ReportRequest;
import io.entrain.request.SweepRequest;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.ResultInputs;
import io.entrain.result.provenance.StoredDesign;
import io.entrain.result.provenance.StoredNetwork;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An ablation stays the same method in a fit that is continued, in its sweeps and its report, and in a cross-validation. */
class FitDesignIT {
  private static final FitSpec SPEC = new FitSpec().withLoops(2).withSeed(7L);
  private static final DesignOverrides ABLATION = FitSettings.parse("calibration=false,max_test_trials=12");
  private static final JobContext CONTEXT = JobContext.local(1, JobListener.NONE);

  @TempDir
  static Path folder;

  private static Path recording;
  private static Path network;

  /** The fit is cancelled before it has estimated anything, and continued without its options. */
  @BeforeAll
  static void fit() throws IOException {
    recording = CoupledRecording.write(folder);
    network = folder.resolve("network");
    JobContext cancelled = CONTEXT.with(new JobListener() {
      @Override
      public boolean cancelRequested() {
        return true;
      }
    });
    assertThatThrownBy(() -> FitJob.run(FitRequest.of(network, recording, SPEC), ABLATION, cancelled))
        .isInstanceOf(CancellationException.class);
    FitJob.run(FitRequest.of(network, null, new FitSpec()), CONTEXT);
  }

  private void assertSameNetwork(Path other) {
    assertThat(List.of("utarg.h5", "wpWeightIn.h5", "X_trial.h5"))
        .allSatisfy(file -> assertThat(other.resolve(file)).hasSameBinaryContentAs(network.resolve(file)));
  }

  @Test
  void shouldFollowTheStoredDesignAndStoreItsOutcomes() {
    assertThat(ProvenanceFile.read(network).pilotRun().rounds()).isZero();
    assertThat(ResultInputs.ofComparison(network).orElseThrow().simulatedTrials()).isEqualTo(12);
    assertThat(StoredDesign.of(StoredNetwork.in(network)).outcomes()).containsExactly(CouplingOutcome.WEAKENED);
  }

  @Test
  void shouldReportTheMethodWithoutReadingTheWarnings() throws IOException {
    Path summary = network.resolve(ProvenanceFile.FIT_SUMMARY);
    Files.writeString(summary, Files.readString(summary).replace("weakened", "scaled"));
    assertThat(ReportJob.run(ReportRequest.of(network), CONTEXT).file()).content(StandardCharsets.UTF_8)
        .containsPattern("had \\d+ trials in one session, which were divided into \\d folds").contains("in bins of 50 ms")
        .contains("changed by these settings: " + ABLATION, "feedback loops were weakened", "-Dentrain.fit.design=" + ABLATION)
        .doesNotContain("errors of pilot runs");
  }

  @Test
  void shouldRefuseAnotherDesignForATrainedNetwork() {
    FitRequest other = FitRequest.of(network, recording, SPEC);
    assertThatThrownBy(() -> FitJob.run(other, FitSettings.parse("regression=false"), CONTEXT))
        .hasMessageContainingAll("regression=false", "was fitted with " + ABLATION);
  }

  private static SweepJob.Result sweep(String... values) {
    SweepRequest sweep = populateCommand(new SweepRequest(), network.toString(), "-n=1", "--ntrials=2");
    sweep.set = List.of(values);
    return SweepJob.run(sweep, CONTEXT);
  }

  @Test
  void shouldSweepWithTheDesignOfTheFit() {
    SweepJob.Result result = sweep("seed = 7");
    assertSameNetwork(network.resolve("sweep/seed=7"));
    assertThat(result.warnings()).noneMatch(warning -> warning.message().contains("earlier release"));
  }

  @Test
  void shouldSweepAStimulusThatBeginsAfterTheShortLeadIn() {
    SweepJob.Result result = sweep("seed = 7", "stim_on = 900 ms");
    assertThat(StoredNetwork.in(result.networks().getFirst().directory()).config().time().stimOffMs()).isEqualTo(1000);
    assertThat(result.warnings()).anyMatch(warning -> warning.message().contains("needs a longer lead-in"));
  }

  @Test
  void shouldKeepTheDesignOfACrossValidationForFurtherSeeds() {
    Path study = folder.resolve("study");
    CrossValidationJob.run(CrossValidateRequest.of(study, recording, SPEC.withSeed(6L), 1), ABLATION, CONTEXT);
    CrossValidationJob.run(CrossValidateRequest.of(study, null, new FitSpec(), 2), CONTEXT);
    assertSameNetwork(study.resolve("fold1-seed7"));
    CrossValidateRequest other =
        CrossValidateRequest.of(study, null, new FitSpec(), 3);
    assertThatThrownBy(() -> CrossValidationJob.run(other, FitSettings.parse("loops=9"), CONTEXT))
        .hasMessageContaining("was fitted with " + ABLATION);
  }
}

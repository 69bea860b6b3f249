package io.entrain.job.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static picocli.CommandLine.populateCommand;

import io.entrain.files.Json;
import io.entrain.files.RunLock;
import io.entrain.files.RunLockedException;
import io.entrain.job.JobContext;
import io.entrain.job.JobEvent;
import io.entrain.job.JobListener;
import io.entrain.job.JoiningProcess;
import io.entrain.job.Warning;
import io.entrain.job.variant.NetworkResult;
import io.entrain.request.SweepRequest;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.Release;
import io.entrain.training.SmallExperiment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SweepJobTest {
  @TempDir
  Path directory;

  private SweepJob.Result sweep(JobListener listener) {
    return sweep(1, JobContext.local(1, listener));
  }

  private SweepJob.Result sweep(int seeds, JobContext context) {
    return SweepJob.run(populateCommand(new SweepRequest(), directory.toString(), "--seeds=" + seeds, "-n=1", "--ntrials=2"), context);
  }

  @Test
  void shouldRefuseASecondSweepWhileItRuns() throws IOException {
    new SmallExperiment(directory, "");
    List<Throwable> refusals = new ArrayList<>();
    sweep(new JobListener() {
      @Override
      public void report(JobEvent event) {
        refusals.add(catchThrowable(() -> sweep(JobListener.NONE)));
      }
    });
    assertThat(refusals).hasSize(2).allSatisfy(refusal -> assertThat(refusal).hasMessageContaining("is in use by"));
    assertThat(sweep(JobListener.NONE).networks()).extracting(NetworkResult::state).containsExactly(NetworkResult.State.COMPLETE);
  }

  @Test
  void shouldRunWhileTheOriginalIsInUse() throws IOException {
    new SmallExperiment(directory, "");
    try (RunLock _ = RunLock.forCommand(directory, _ -> {})) {
      assertThat(sweep(JobListener.NONE).networks()).extracting(NetworkResult::state).containsExactly(NetworkResult.State.COMPLETE);
    }
  }

  @Test
  void shouldAcceptOtherParametersOnlyUntilANetworkIsInitialised() throws IOException {
    new SmallExperiment(directory, "");
    sweep(new JobListener() {
      @Override
      public boolean stopRequested() {
        return true;
      }
    });
    new SmallExperiment(directory, "wid = 60 ms");
    assertThat(sweep(JobListener.NONE).networks()).extracting(NetworkResult::state).containsExactly(NetworkResult.State.COMPLETE);
    new SmallExperiment(directory, "");
    assertThatThrownBy(() -> sweep(JobListener.NONE)).hasMessageContaining("wid was 60 ms and is now 50 ms");
  }

  @Test
  void shouldPassOnTheWarningsOfAnInitialisation() throws IOException {
    new SmallExperiment(directory, "K = 0, train_duration = 2 s, X_bale = -5, X_bali = -5");
    assertThat(sweep(JobListener.NONE).warnings())
        .anyMatch(warning -> warning.kind() == Warning.Kind.SILENT_NETWORK && warning.message().startsWith("seed=1: "));
  }

  @Test
  void shouldLockItsFolderInAProcessThatJoinsIt() throws IOException {
    new SmallExperiment(directory, "");
    sweep(1, new JoiningProcess(_ -> assertThatThrownBy(() -> sweep(JobListener.NONE)).hasMessageContaining("is in use by")).context());
  }

  @Test
  void shouldLetAClusterWaitForANetworkThatIsLocked() throws IOException {
    new SmallExperiment(directory, "");
    JoiningProcess process = new JoiningProcess(tasks -> assertThatThrownBy(() -> tasks.run(0, 1)).hasMessageContaining("is in use by"));
    try (RunLock _ = RunLock.forCommand(Files.createDirectories(directory.resolve("sweep/seed=1")), _ -> {})) {
      assertThatThrownBy(() -> sweep(1, process.context())).hasCauseInstanceOf(RunLockedException.class);
      assertThat(sweep(JobListener.NONE).networks()).extracting(NetworkResult::state).containsExactly(NetworkResult.State.FAILED);
    }
  }

  @Test
  void shouldRecordALackOfMemoryOnlyWhenItCollectsTheResults() throws IOException {
    new SmallExperiment(directory, "");
    JobContext.Trainer exhausted = (_, _, _, _) -> {
      throw new OutOfMemoryError();
    };
    JoiningProcess process = new JoiningProcess(tasks -> {
      assertThat(tasks.estimatedBytes(0)).isPositive();
      assertThatThrownBy(() -> tasks.run(0, 1)).isInstanceOf(OutOfMemoryError.class);
    });
    NetworkResult result = sweep(1, new JobContext(1, null, exhausted, JobListener.NONE, 1, null, process)).networks().getFirst();
    assertThat(result.state()).isEqualTo(NetworkResult.State.FAILED);
    assertThat(result.reason()).matches("out of memory: the heap is limited to \\d+ MiB; raise job-heap");
  }

  @Test
  void shouldMakeNetworksOfAnotherMethodAgainOnlyIfAnythingIsLeftToCompute() throws IOException {
    new SmallExperiment(directory, "");
    JobContext context = JobContext.local(1, JobListener.NONE);
    sweep(2, context).networks().forEach(network -> backdate(network.directory()));
    SweepJob.Result stored = sweep(2, context);
    assertThat(stored.warnings()).isEmpty();
    assertThat(stored.networks()).extracting(NetworkResult::release).containsExactly("0.6.0", "0.6.0");

    SweepJob.Result extended = sweep(3, context);
    assertThat(extended.networks()).extracting(NetworkResult::name).containsExactly("seed=1-refit1", "seed=2-refit1", "seed=3");
    assertThat(extended.warnings()).map(Warning::message).singleElement().asString().contains("0.6.0 (seed=1; seed=2)", "made again");
    assertThat(directory.resolve("sweep/seed=2/test.h5")).isNotEmptyFile();
    String now = Release.version();
    assertThat(Files.readAllLines(sweep(1, context).files().getFirst())).map(row -> row.substring(row.lastIndexOf(',') + 1))
        .containsExactly("release", now, now, now);
  }

  /** Makes a network look as if release 0.6.0 had initialised it. */
  private static void backdate(Path network) {
    ProvenanceFile.replace(Json.read(Json.of(ProvenanceFile.read(network)).put("program", "entrain 0.6.0"), Provenance.class), network);
  }
}

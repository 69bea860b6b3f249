package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.request.InitRequest;
import io.entrain.request.InitSources;
import io.entrain.request.TestRequest;
import io.entrain.training.LoopSummary;
import io.entrain.training.SmallExperiment;
import io.entrain.training.TrainOptions;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.metrics.TestResultsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CancellationTest {
  @TempDir
  Path directory;

  @BeforeEach
  void initialise() throws IOException {
    new SmallExperiment(directory, "");
    InitJob.run(InitRequest.of(directory, new InitSources()), JobContext.local(1, JobListener.NONE));
  }

  /** Cancels as soon as a step of this phase is done. */
  private static JobContext cancelling(String cancelledPhase) {
    AtomicBoolean cancelled = new AtomicBoolean();
    return JobContext.local(1, new JobListener() {
      @Override
      public void advanced(String phase, long done, long total) {
        cancelled.compareAndSet(false, phase.equals(cancelledPhase) && done > 0);
      }

      @Override
      public boolean cancelRequested() {
        return cancelled.get();
      }
    });
  }

  @Test
  void shouldKeepTheEarlierInitialisation() throws IOException {
    byte[] provenance = Files.readAllBytes(directory.resolve(ExperimentFiles.PROVENANCE));
    byte[] targets = Files.readAllBytes(directory.resolve(ExperimentFiles.TARGETS));
    assertThatThrownBy(() -> InitJob.run(InitRequest.of(directory, InitSources.generated(2)), cancelling("initial pass")))
        .isInstanceOf(CancellationException.class);
    assertThat(directory.resolve(ExperimentFiles.PROVENANCE)).hasBinaryContent(provenance);
    assertThat(directory.resolve(ExperimentFiles.TARGETS)).hasBinaryContent(targets);
  }

  @Test
  void shouldEndTrainingWithACheckpointFromWhichTheSameRequestContinues() {
    TrainJob.Request request = new TrainJob.Request(directory, TrainOptions.ofLoops(3), true);
    assertThat(TrainJob.run(request, cancelling("training")).complete()).isFalse();
    TrainJob.Result rest = TrainJob.run(request, JobContext.local(1, JobListener.NONE));
    assertThat(rest.complete()).isTrue();
    assertThat(rest.loops()).extracting(LoopSummary::loop).containsExactly(2, 3);
  }

  @Test
  void shouldWriteNoResultsOfATest() {
    assertThatThrownBy(() -> TestJob.run(TestRequest.of(directory, 5), cancelling("trials")))
        .isInstanceOf(CancellationException.class);
    assertThat(directory.resolve(TestResultsFile.NAME)).doesNotExist();
  }
}

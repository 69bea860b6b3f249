package io.entrain.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.PerturbJob;
import io.entrain.job.learning.TrainTaskJob;
import io.entrain.perturbation.ReadoutEffect;
import io.entrain.recordings.TrialArray;
import io.entrain.request.PerturbRequest;
import io.entrain.request.TrainTaskRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A task whose trials are scored on a GPU, as with {@code entrain train-task --gpu}. */
@Tag("slow")
class TaskOnGpuIT {
  @TempDir
  Path folder;

  private Path train(String name, JobContext context) {
    TrainTaskRequest request = new TrainTaskRequest();
    request.directory = folder.resolve(name);
    request.neurons = 64;
    request.batches = 5;
    request.seed = 1L;
    TrialArray trials = new TrialArray(3, 1, List.of(new float[] {0, 1, 1}, new float[] {0, -1, -1}));
    TrainTaskJob.run(request, trials, trials, context);
    return request.directory;
  }

  @Test
  void shouldGiveTheOutputsOfProcessors() {
    InterpretedGpus gpus = new InterpretedGpus(1 << 30);
    Path onGpu = train("gpu", new JobContext(1, 1, JobContext.Trainer.LOCAL, JobListener.NONE).restrictedTo(gpus.backend()));
    assertThat(gpus.used()).containsExactly(0);
    assertThat(onGpu.resolve("task.h5")).hasSameBinaryContentAs(train("cpu", JobContext.local(1, JobListener.NONE)).resolve("task.h5"));
  }

  @Test
  void shouldGiveTheEffectOnTheOutputsThatProcessorsGive() {
    InterpretedGpus gpus = new InterpretedGpus(1 << 30);
    PerturbRequest request = new PerturbRequest();
    request.directory = train("task", JobContext.local(1, JobListener.NONE));
    request.change.silence = "25%";
    request.trials = 2;
    JobContext onGpu = new JobContext(1, 1, JobContext.Trainer.LOCAL, JobListener.NONE).restrictedTo(gpus.backend());

    ReadoutEffect effect = PerturbJob.run(request, onGpu).effects().getFirst().results().readout().orElseThrow();

    assertThat(gpus.used()).containsExactly(0);
    assertThat(effect).usingRecursiveComparison()
        .isEqualTo(PerturbJob.run(request, JobContext.local(1, JobListener.NONE)).effects().getFirst().results().readout().orElseThrow());
  }
}

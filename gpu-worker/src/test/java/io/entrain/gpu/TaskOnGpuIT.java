package io.entrain.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.learning.TrainTaskJob;
import io.entrain.recordings.TrialArray;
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
}

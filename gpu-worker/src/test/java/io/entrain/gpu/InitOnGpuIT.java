package io.entrain.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.job.InitJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.request.InitRequest;
import io.entrain.request.InitSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Initialisations that ask for GPUs as {@code entrain init --gpu} does. */
class InitOnGpuIT {
  private static final String PARAMETERS = """
      seed = 3, Ncells = 40, L = 2, u0_ncells = 35, X_bale = 1.5, X_bali = 1.3
      stim_on = 10 ms, stim_off = 20 ms, train_duration = 10 ms, u0_skip_time = 5 ms, learn_every = 5 ms, wid = 5 ms
      """;

  private final InterpretedGpus gpus = new InterpretedGpus(1 << 30, 1 << 30);

  @TempDir
  Path folder;

  private InitJob.Result initialise(String name, String more, JobContext context) throws IOException {
    Path directory = Files.createDirectory(folder.resolve(name));
    Files.writeString(directory.resolve("entrain.conf"), PARAMETERS + more);
    return InitJob.run(InitRequest.of(directory, new InitSources()), context);
  }

  /** The pass has 250 sampled steps, more than the device keeps at a time. */
  @ParameterizedTest
  @CsvSource({"1, 'K = 4'", "2, 'K = 0, sig = 0.65, noise_model = current, u0_ncells = 10, FloatPrecision = float64'"})
  void shouldRunTheInitialPassWithTheBitsOfProcessors(int count, String more) throws IOException {
    InitJob.Result expected = initialise("processors", more, JobContext.local(1, JobListener.NONE));
    JobContext context = new JobContext(1, count, JobContext.Trainer.LOCAL, JobListener.NONE).restrictedTo(gpus.backend());
    assertThat(initialise("gpu", more, context)).isEqualTo(expected);
    assertThat(gpus.used()).hasSize(count);
    assertThat(folder.resolve("gpu/init.h5")).hasSameBinaryContentAs(folder.resolve("processors/init.h5"));
  }

  @Test
  void shouldNotCopyTheCurrentsOfEachStep() throws IOException {
    initialise("gpu", "K = 0, sig = 0.65", new JobContext(1, 1, JobContext.Trainer.LOCAL, JobListener.NONE).restrictedTo(gpus.backend()));
    assertThat(gpus.driver(0).copies()).isBetween(1, 100);
  }
}

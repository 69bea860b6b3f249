package io.entrain.gpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static picocli.CommandLine.populateCommand;

import io.entrain.Entrain;
import io.entrain.LearningCurve;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.SideBySide;
import io.entrain.job.sweep.SweepJob;
import io.entrain.job.variant.NetworkResult;
import io.entrain.request.SweepRequest;
import io.entrain.training.SmallExperiment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sweeps whose networks share one GPU. */
class SweepOnGpuIT {
  private static final int NETWORKS = 3;
  private static final String PARAMETERS = "Ncells = 40, K = 4, L = 4, dt = 1 ms, refrac = 1 ms, stim_on = 1 ms, stim_off = 5 ms, "
      + "train_duration = 20 ms, learn_every = 5 ms, wid = 5 ms, u0_skip_time = 1 ms";

  @TempDir
  Path folder;

  /** Returns the digests of all loops of each network. */
  private List<List<Long>> sweep(String name, JobContext context) throws IOException {
    Path directory = Files.createDirectory(folder.resolve(name));
    new SmallExperiment(directory, PARAMETERS);
    SweepRequest request = populateCommand(new SweepRequest(), directory.toString(), "--seeds=" + NETWORKS, "-n=2", "--ntrials=2");
    List<NetworkResult> networks = SweepJob.run(request, context).networks();
    assertThat(networks).extracting(NetworkResult::state).containsOnly(NetworkResult.State.COMPLETE);
    return networks.stream()
        .map(network -> Entrain.open(network.directory()).learningCurve().loops().stream().map(LearningCurve.Loop::digest).toList())
        .toList();
  }

  @Test
  @Tag("slow")
  void shouldTrainAllNetworksAtTheSameTimeWithTheBitsOfProcessors() throws IOException {
    InterpretedGpus gpus = new InterpretedGpus(1 << 30);
    CompletableFuture<Boolean> allBegun = new CompletableFuture<>();
    AtomicInteger begun = new AtomicInteger();
    JobContext.Trainer together = (request, backend, threads, listener) -> {
      assertThat(backend.name()).isEqualTo(Backend.GPU);
      if (begun.incrementAndGet() == NETWORKS) {
        allBegun.complete(true);
      }
      allBegun.orTimeout(1, TimeUnit.MINUTES).join();
      return JobContext.Trainer.LOCAL.train(request, backend, threads, listener);
    };
    assertThat(sweep("gpu", new JobContext(null, 1, together, JobListener.NONE).restrictedTo(gpus.backend())))
        .isEqualTo(sweep("processors", JobContext.local(1, JobListener.NONE))).doesNotHaveDuplicates();
  }

  /** The last column is the number of networks at the same time. The largest one needs over 40 MiB. */
  @ParameterizedTest
  @CsvSource({", 1, 100000, 64", "5, 1, 100000, 5", "8, 1, 128, 1", "8, 2, 100000, 1", "5, 0, 128, 5"})
  void shouldRunAsManyNetworksAsTheThreadsAndTheGpuAllow(@Nullable Integer threads, int gpus, long mebibytes, int expected) {
    assumeThat(Runtime.getRuntime().availableProcessors()).isLessThanOrEqualTo(64);
    Backend machine = new InterpretedGpus(mebibytes << 20, mebibytes << 20).backend();
    JobContext context = new JobContext(threads, gpus, JobContext.Trainer.LOCAL, JobListener.NONE).restrictedTo(machine);
    NetworkSize size = new NetworkSize(ConfigLoader.parse("seed = 1", Path.of("")).experiment(), 58, 4096, true);
    assertThat(SideBySide.networks(context, 100, () -> Stream.of(size.part(64), size))).isEqualTo(expected);
  }
}

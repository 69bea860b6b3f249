package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.gpu.GpuBackend;
import io.entrain.gpu.InterpretedGpus;
import io.entrain.gpu.driver.StandInDriver;
import io.entrain.network.NeuronRange;
import io.entrain.training.BackendSpeed;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.plugin.PluginLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Networks on one GPU, as in a sweep. Each needs another amount of shared memory, and more than a kernel has by default. */
class SharedGpuIT {
  private static final String PARAMETERS =
      "seed = 1, Ncells = 96, L = 4, dt = 1 ms, refrac = 1 ms, stim_on = 5 ms, stim_off = 10 ms, train_duration = 20 ms, u0_skip_time = 0";

  /** A network that is trained loop by loop. */
  private static final class Network {
    private final Experiment experiment;
    private final LocalNetworkPart part;
    private int loops;

    Network(Backend backend, int staticInputs) {
      experiment =
          BackendSpeed.generate(
              ConfigLoader.parse(PARAMETERS + ", K = " + staticInputs, Path.of("")).experiment(), PluginLoader.ofAnySource(), 1);
      part = LocalNetworkPart.forTraining(backend, experiment.model(), List.of(new NeuronRange(0, experiment.model().neurons())), null);
    }

    /** Returns the digest of the weights. */
    long train() {
      RandomTrialInputs inputs =
          new RandomTrialInputs(experiment.config(), experiment.model().constants(), "training", ++loops, experiment.tasks().getFirst());
      part.run(TrialKind.TRAINING, inputs, TrialObserver.NONE);
      return part.weightDigest(0);
    }
  }

  /** The largest network begins. Then all take turns, each on another thread, and at last they run at the same time. */
  private static List<Long> train(Backend backend) {
    List<Network> networks = Stream.of(10, 7, 4).map(inputs -> new Network(backend, inputs)).toList();
    List<Long> digests = new ArrayList<>(networks.stream().map(Network::train).toList());
    try (ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
      networks.forEach(network -> digests.add(CompletableFuture.supplyAsync(network::train, threads).join()));
      List<CompletableFuture<Long>> running =
          networks.stream().map(network -> CompletableFuture.supplyAsync(network::train, threads)).toList();
      running.forEach(loop -> digests.add(loop.join()));
    }
    return digests;
  }

  /** Trains on the GPU of this machine. */
  static final class Program {
    private Program() {}

    public static void main(String[] args) {
      System.out.println(train(new GpuBackend()).size() + " loops");
    }
  }

  @Test
  void shouldGiveEachNetworkTheBitsOfProcessors() {
    assertThat(train(new InterpretedGpus(1 << 26).backend())).isEqualTo(train(Backend.processors())).doesNotHaveDuplicates();
  }

  @Test
  @Tag("slow")
  void shouldHaveNoLaunchRefusedByTheDriver(@TempDir Path directory) throws IOException, InterruptedException {
    assertThat(new StandInDriver(directory).run(Map.of(), Program.class)).containsExactly("9 loops");
  }
}

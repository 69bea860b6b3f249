package io.entrain.cluster.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cluster.SmallNetwork;
import io.entrain.cluster.link.LinkAcceptor;
import io.entrain.cluster.link.LinkEpoch;
import io.entrain.cluster.link.LinkMesh;
import io.entrain.cluster.link.LinkSecurity;
import io.entrain.cluster.link.LinkSettings;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.network.NeuronRange;
import io.entrain.training.LocalExperiment;
import io.entrain.training.LoopSummary;
import io.entrain.training.NetworkTrainer;
import io.entrain.training.PlannedLoop;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainOptions.ValidationInterval;
import io.entrain.training.TrainingListener;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.metrics.PartSummary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes that train one network over links on loopback. Each has its own part of the network, links and threads. */
@Tag("slow")
class LinkedSpikesIT {
  private static final int NEURONS = 150;
  private static final int LOOPS = 3;

  @TempDir
  Path directory;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<LinkAcceptor> acceptors = new ArrayList<>();
  private final List<LinkMesh> meshes = new ArrayList<>();
  private LoadedConfig loaded;

  @AfterEach
  void close() throws IOException {
    for (LinkMesh mesh : meshes) {
      mesh.close();
    }
    for (LinkAcceptor acceptor : acceptors) {
      acceptor.close();
    }
    threads.close();
  }

  @ParameterizedTest
  @CsvSource({"2, 0.1 ms", "3, 0.1 ms", "2, 0.7 ms", "3, 1 ms", "9, 0.7 ms"})
  void shouldMatchASingleProcessForAnyNumberOfNodes(int nodes, String delay) throws Exception {
    SmallNetwork.init(directory, "Ncells = " + NEURONS + "\nsynaptic_delay = " + delay);
    List<Long> expected = SmallNetwork.digests(SmallNetwork.trainLocally(directory, LOOPS));
    TrainOptions validated = new TrainOptions(LOOPS, 1, false, null, Duration.ofMinutes(5), 0, new ValidationInterval(2, 2), null);
    List<LoopSummary> alone = LocalExperiment.open(directory).train(validated, 1, new TrainingListener() {});
    List<LoopSummary> loops = new ArrayList<>();
    List<NetworkTrainer> trainers = trainers(nodes);
    for (int loop = 1; loop <= LOOPS; loop++) {
      List<PartSummary> shards = new ArrayList<>();
      for (Future<PartSummary> each : start(trainers, loop)) {
        shards.add(each.get());
      }
      loops.add(LoopSummary.of(new PlannedLoop(loop, 0, true, 0), 0, TaskCorrelations.none(1), shards, loaded.experiment().time()));
    }
    assertThat(SmallNetwork.digests(loops)).isEqualTo(expected);
    assertThat(loops).extracting(LoopSummary::validation).isEqualTo(alone.stream().map(LoopSummary::validation).toList());
    assertThat(loops.get(1).validation()).isNotNull();
  }

  @Test
  void shouldEndTheLoopWhenANodeIsLost() throws Exception {
    SmallNetwork.init(directory, "Ncells = " + NEURONS);
    List<NetworkTrainer> trainers = trainers(2);
    meshes.getFirst().close();
    Future<PartSummary> left = threads.submit(() -> trainers.get(1).run(0, new PlannedLoop(1, 0, true, 0)));
    assertThatThrownBy(left::get).isInstanceOf(ExecutionException.class).cause().isInstanceOf(NetworkPartLostException.class);
  }

  private List<Future<PartSummary>> start(List<NetworkTrainer> trainers, int loop) {
    List<Future<PartSummary>> running = new ArrayList<>();
    for (NetworkTrainer trainer : trainers) {
      running.add(threads.submit(() -> trainer.run(0, new PlannedLoop(loop, 0, true, loop % 2 == 0 ? 2 : 0))));
    }
    return running;
  }

  private List<NetworkTrainer> trainers(int nodes) throws Exception {
    loaded = ConfigLoader.loadOrDrawSeed(directory);
    int delay = loaded.experiment().time().delaySteps();
    SortedMap<Integer, NeuronRange> ranges = new TreeMap<>();
    List<NeuronRange> parts = new NeuronRange(0, NEURONS).split(nodes);
    Map<Integer, InetSocketAddress> addresses = new HashMap<>();
    for (int node = 0; node < nodes; node++) {
      InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
      acceptors.add(LinkAcceptor.open(anyPort, LinkSecurity.onLoopback(new byte[32]), LinkSettings.DEFAULT));
      addresses.put(node, acceptors.get(node).address());
      ranges.put(node, parts.get(node));
    }
    List<Future<LinkMesh>> opening = new ArrayList<>();
    for (int node = 0; node < nodes; node++) {
      LinkEpoch epoch = new LinkEpoch("a run", 1, NEURONS, delay, node, ranges, Map.of());
      LinkAcceptor acceptor = acceptors.get(node);
      opening.add(threads.submit(() -> LinkMesh.open(acceptor, acceptor.settings(), epoch, addresses)));
    }
    List<NetworkTrainer> trainers = new ArrayList<>();
    for (int node = 0; node < nodes; node++) {
      meshes.add(opening.get(node).get());
      LinkedSpikes remote = new LinkedSpikes(meshes.get(node));
      trainers.add(NetworkTrainer.open(ExperimentDirectory.local(directory, loaded), List.of(ranges.get(node)), 1, remote));
    }
    return trainers;
  }
}

package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.engine.simulation.LocalSpikeExchange;
import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.network.NeuronRange;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.metrics.PartSummary;
import io.entrain.training.plugin.PluginLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Training with several shards, in one process or in several that are connected by queues, must give the same bits as local training. */
@Tag("slow")
class NetworkTrainerIT {
  private static final int LOOPS = 3;

  @TempDir
  Path directory;

  private LoadedConfig loaded;

  private List<Long> local(String more) throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory, more).init();
    loaded = ConfigLoader.loadOrDrawSeed(directory);
    return SmallExperiment.digests(experiment.train(LOOPS, null, 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|', value = {"1|sig = 0.2", "2|sig = 0.2", "3|sig = 0.2", "5|''", "3|synaptic_delay = 0.7 ms", "3|guided_loops = 2"})
  void shouldGiveTheSameBitsForAnyNumberOfShards(int shards, String more) throws Exception {
    List<Long> expected = local(more);
    List<NeuronRange> ranges = new NeuronRange(0, 100).split(shards);
    NetworkTrainer trainer = NetworkTrainer.open(ExperimentDirectory.local(directory, loaded), ranges, 1, null);
    assertThat(SmallExperiment.digests(train(List.of(trainer)))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"2|1|sig = 0.2", "3|1|''", "2|2|K = 0, sig = 0.6", "3|2|synaptic_delay = 0.7 ms, sig = 0.2", "2|1|synaptic_delay = 3 ms",
        "2|2|guided_loops = 2, guidance = 0.7"})
  void shouldGiveTheSameBitsForAnyNumberOfProcesses(int processes, int shardsEach, String more) throws Exception {
    List<Long> expected = local(more);
    List<NeuronRange> ranges = new NeuronRange(0, 100).split(processes);
    LocalSpikeExchange network = new LocalSpikeExchange(ranges);
    List<NetworkTrainer> trainers = new ArrayList<>();
    for (int process = 0; process < processes; process++) {
      List<NeuronRange> own = ranges.get(process).split(shardsEach);
      trainers.add(NetworkTrainer.open(ExperimentDirectory.local(directory, loaded), own, 1 + process % 2, network.join(process)));
    }
    assertThat(SmallExperiment.digests(train(trainers))).isEqualTo(expected);
  }

  @Test
  void shouldEndTheLoopOfEveryShardWhenOneIsLost() throws Exception {
    local("");
    NetworkTrainer trainer = NetworkTrainer.open(ExperimentDirectory.local(directory, loaded), new NeuronRange(0, 100).split(2), 1, null);
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      Future<PartSummary> waiting = threads.submit(() -> trainer.run(0, new PlannedLoop(1, 0, true, 0)));
      trainer.abort("shard 2 stopped");
      assertThatThrownBy(waiting::get)
          .isInstanceOf(ExecutionException.class)
          .cause()
          .isInstanceOf(NetworkPartLostException.class)
          .hasMessageContaining("shard 2 stopped");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "FloatPrecision = float32, PPrecision = float32", "FloatPrecision = float64, PPrecision = float32",
        "FloatPrecision = float32, PPrecision = float64", "FloatPrecision = float64, PPrecision = float64"
      })
  void shouldKeepACopyUnchangedUntilItIsMadeAgain(String precisions) throws Exception {
    local(precisions);
    NetworkTrainer trainer = NetworkTrainer.open(ExperimentDirectory.local(directory, loaded), new NeuronRange(0, 100).split(2), 1, null);
    LearnedState copy = trainer.state().allocateCopy();
    train(List.of(trainer));
    trainer.state().copyTo(copy);
    List<Double> learned = learned(trainer.state());
    assertThat(trainer.learnedBytes()).isGreaterThanOrEqualTo(4L * learned.size());
    train(List.of(trainer));
    assertThat(learned(copy)).isEqualTo(learned).isNotEqualTo(learned(trainer.state()));
    trainer.state().copyTo(copy);
    assertThat(learned(copy)).isEqualTo(learned(trainer.state()));
  }

  /** All weights and all of P. */
  private static List<Double> learned(LearnedState state) {
    List<Double> numbers = new ArrayList<>();
    for (int neuron = 0; neuron < state.neurons(); neuron++) {
      int inputs = state.inDegree(neuron);
      RealArray weights = RealArray.allocate(state.weights().precision(), inputs);
      state.weights().copy(neuron, weights, 0);
      RealArray covariance = RealArray.allocate(state.gainState().precision(), inputs * (inputs + 1) / 2);
      state.gainState().copy(neuron, covariance, 0);
      IntStream.range(0, weights.length()).forEach(i -> numbers.add(weights.get(i)));
      IntStream.range(0, covariance.length()).forEach(i -> numbers.add(covariance.get(i)));
    }
    return numbers;
  }

  private List<LoopSummary> train(List<NetworkTrainer> trainers) throws Exception {
    List<LoopSummary> loops = new ArrayList<>();
    TaskChoice tasks = TaskChoice.of(loaded.experiment(), 1, PluginLoader.ofAnySource());
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (int loop = 1; loop <= LOOPS; loop++) {
        PlannedLoop planned = new PlannedLoop(loop, 0, true, 0, false, tasks.guidance(loop));
        List<Future<PartSummary>> running = new ArrayList<>();
        for (NetworkTrainer trainer : trainers) {
          IntStream.range(0, trainer.ranges().size())
              .forEach(shard -> running.add(threads.submit(() -> trainer.run(shard, planned))));
        }
        List<PartSummary> shards = new ArrayList<>();
        for (Future<PartSummary> each : running) {
          shards.add(each.get());
        }
        loops.add(LoopSummary.of(new PlannedLoop(loop, 0, true, 0), 0, TaskCorrelations.none(1), shards, loaded.experiment().time()));
      }
    }
    return loops;
  }
}

package io.entrain.training;

import static io.entrain.training.ArrayComparison.wholeArrays;
import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.network.NeuronRange;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.TargetSource;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.targets.TargetSources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trains networks on recordings in which some neurons were stimulated in the last tasks. */
@Tag("slow")
class StimulatedTasksIT {
  private static final int NEURONS = 100;
  private static final int ROWS = 20;
  private static final String EVENTS =
      """
      K = 0
      sig = 0.5
      LX = 10
      feedforward_rates {
        plugin = io.entrain.input.EventResponses
        args { events = cue, cue = [0 ms, 20 ms], responses = tiled, narrowest = 10 ms, widest = 50 ms, peak = 100 Hz, base = 1 Hz }
      }
      """;

  @TempDir
  Path directory;

  /** Two conditions, the first two stimulations in both, and a third one in the second. */
  private SmallExperiment experiment(String name, boolean learned, float hz) throws IOException {
    List<Stimulation> stimulations = List.of(
        stimulation(2, 0, "A", true), stimulation(3, 1, "A", true), stimulation(4, 0, "B", true), stimulation(5, 1, "C", learned));
    Path recording = directory.resolve(name + ".h5");
    new ConvertedRecording(
        AttributeTable.ofRows(NEURONS), AttributeTable.ofRows(0), List.of("a", "b", "aA", "bA", "aB", "bC"), new Timing(0, 0.01, ROWS),
        IntStream.range(0, 6).mapToObj(task -> rates(task == 5 ? hz : 5 + 2 * task)).toList(), List.of(), Optional.empty(), stimulations,
        "{\"settings\": {\"align\": \"start_time\"}}").write(recording);
    TargetSource.Activity activity = new TargetSource.Activity.Rates(new TargetSource.Sigma.Measured(), true);
    return new SmallExperiment(directory.resolve(name), EVENTS).init(TargetSources.of(activity, recording));
  }

  private static Stimulation stimulation(int task, int undisturbed, String name, boolean learned) {
    BitSet neurons = new BitSet();
    neurons.set(10 * task, 10 * task + 20);
    return new Stimulation(task, undisturbed, name, 50, 130, neurons, learned);
  }

  private static float[] rates(float hz) {
    float[] rates = new float[ROWS * NEURONS];
    Arrays.fill(rates, hz);
    return rates;
  }

  @Test
  void shouldContinueAfterARestartAsIfItHadNeverStopped() throws IOException {
    SmallExperiment whole = experiment("whole", true, 20);
    SmallExperiment pieces = experiment("pieces", true, 20);
    List<LoopSummary> inPieces = new ArrayList<>(pieces.train(4, null, 2));
    inPieces.addAll(pieces.train(5, new RestorePoint.Latest(), 3));
    assertThat(SmallExperiment.digests(inPieces)).isEqualTo(SmallExperiment.digests(whole.train(9, null, 1)));
  }

  @Test
  void shouldGiveTheSameBitsForAnyNumberOfShards() throws Exception {
    List<Long> expected = SmallExperiment.digests(experiment("shards", true, 20).train(6, null, 1));
    ExperimentDirectory opened =
        ExperimentDirectory.local(directory.resolve("shards"), ConfigLoader.loadOrDrawSeed(directory.resolve("shards")));
    NetworkTrainer trainer = NetworkTrainer.open(opened, new NeuronRange(0, NEURONS).split(3), 1, null);
    List<Long> digests = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (int loop = 1; loop <= expected.size(); loop++) {
        PlannedLoop planned = new PlannedLoop(loop, loop % trainer.tasks(), false, 0);
        List<Future<Long>> sums =
            IntStream.range(0, 3).mapToObj(shard -> threads.submit(() -> trainer.run(shard, planned).digest())).toList();
        long sum = 0;
        for (Future<Long> each : sums) {
          sum += each.get();
        }
        digests.add(sum);
      }
    }
    assertThat(digests).isEqualTo(expected);
  }

  @Test
  void shouldNotLearnWhatItShallPredict() throws IOException {
    List<Long> low = SmallExperiment.digests(experiment("low", false, 5).train(7, null, 1));
    assertThat(SmallExperiment.digests(experiment("high", false, 40).train(7, null, 1))).isEqualTo(low);
    assertThat(SmallExperiment.digests(experiment("learned", true, 40).train(7, null, 1))).isNotEqualTo(low);
  }

  @Test
  void shouldGiveTasksWithAStimulationTheInputsOfTheUndisturbedOnes() throws IOException {
    experiment("inputs", true, 20);
    Path path = directory.resolve("inputs");
    List<TaskTables> tasks = Experiment.read(ExperimentDirectory.local(path, ConfigLoader.loadOrDrawSeed(path))).tasks();
    assertThat(tasks).hasSize(6);
    for (int task = 2; task < 6; task++) {
      TaskTables undisturbed = tasks.get(tasks.get(task).stimulation().orElseThrow().undisturbed());
      assertThat(tasks.get(task).stimulus()).isEqualTo(undisturbed.stimulus());
      assertThat(tasks.get(task).feedForwardRates().rows()).usingRecursiveComparison(wholeArrays())
          .isEqualTo(undisturbed.feedForwardRates().rows());
    }
    assertThat(tasks.get(0).feedForwardRates().rows()).usingRecursiveComparison(wholeArrays())
        .isNotEqualTo(tasks.get(1).feedForwardRates().rows());
  }
}

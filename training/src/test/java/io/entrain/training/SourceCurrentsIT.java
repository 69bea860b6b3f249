package io.entrain.training;

import static io.entrain.training.ArrayComparison.wholeArrays;
import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.learning.TableWeights;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.PartitionedTrials;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.metrics.SourceCurrents;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TestResultsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A network of two areas: all neurons of ALM are excitatory, and all of M1 are inhibitory. */
@Tag("slow")
class SourceCurrentsIT {
  private static final int[] CHOSEN = {3, 0, 70};
  private static final int TRIALS = 35;

  @TempDir
  Path directory;

  private SmallExperiment network(String more) throws IOException {
    SmallExperiment network = new SmallExperiment(directory, "correlation_var = uplastic, sig = 0.2, " + more).init();
    String areas = IntStream.rangeClosed(1, 100).mapToObj(i -> i + (i <= 50 ? ",ALM" : ",M1")).collect(Collectors.joining("\n"));
    Files.writeString(directory.resolve("neurons.csv"), "neuron,area\n" + areas + "\n");
    return network;
  }

  private TestResults test(int threads) {
    return LocalExperiment.open(directory).test(new TestOptions(TRIALS, CHOSEN, null, threads), ProgressListener.NONE);
  }

  /** The parts must sum to the current that the simulation itself has. */
  private static void assertComplete(TestResults.Task task) {
    for (int row = 0; row < task.rows(); row++) {
      for (int i = 0; i < CHOSEN.length; i++) {
        int at = row;
        int neuron = i;
        double expected = task.trials().stream().mapToDouble(trial -> trial.currents()[at][neuron]).average().orElseThrow();
        double sum = task.sources().values().stream().mapToDouble(source -> source[at][neuron]).sum();
        assertThat(sum).isCloseTo(expected, Offset.offset(1e-5));
      }
    }
  }

  @Test
  void shouldSplitThePlasticCurrentByTheAreaOfItsSources() throws IOException {
    network("");
    TestResults.Task task = test(1).tasks().getFirst();
    assertThat(task.sources()).containsOnlyKeys("ALM", "M1");
    assertComplete(task);
    for (int row = 10; row < task.rows(); row++) {
      for (int i = 0; i < CHOSEN.length; i++) {
        assertThat(task.sources().get("ALM")[row][i]).isPositive();
        assertThat(task.sources().get("M1")[row][i]).isNegative();
      }
    }
  }

  @Test
  void shouldIncludeFeedForwardNeuronsAndDifferentTimeConstants() throws IOException {
    network(
        "LX = 5, wpX = 2, lead_in = 10 ms, synaptic_delay = 0.3 ms, tau_plas = { distribution = uniform, min = 50 ms, max = 200 ms }")
        .train(3, null, 1);
    TestResults results = test(3);
    assertThat(results.tasks().getFirst().sources()).containsOnlyKeys("ALM", "M1", "feed-forward");
    assertComplete(results.tasks().getFirst());
    assertThat(results.tasks()).usingRecursiveComparison(wholeArrays()).isEqualTo(test(1).tasks());
    assertThat(TestResultsFile.read(directory.resolve(TestResultsFile.NAME)).tasks()).usingRecursiveComparison(wholeArrays())
        .isEqualTo(results.tasks());
  }

  @Test
  void shouldNotDependOnTheNumberOfShards() throws IOException {
    network("");
    Experiment experiment = Experiment.read(ExperimentDirectory.open(directory));
    assertThat(split(experiment, 3)).usingRecursiveComparison(wholeArrays()).isEqualTo(split(experiment, 1));
  }

  private static Map<String, float[][]> split(Experiment experiment, int shards) {
    NetworkModel model = experiment.model();
    int[] areas = IntStream.range(0, 100).map(neuron -> neuron % 2).toArray();
    SourceCurrents currents = new SourceCurrents(model, new TableWeights(model.plasticSynapses()), CHOSEN, List.of("a", "b"), areas);
    new PartitionedTrials(model, () -> Backend.processors().partitions(model), shards, shards)
        .run(TrialBatch.of("test", false, 1, 1).probed(experiment), (trial, index) -> currents.add(index, trial));
    return currents.means();
  }
}

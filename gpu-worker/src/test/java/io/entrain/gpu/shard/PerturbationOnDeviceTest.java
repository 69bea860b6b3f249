package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.perturbation.DrivePattern;
import io.entrain.perturbation.PerturbationChoice;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.PerturbationOptions;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.perturbation.PerturbationRunner;
import io.entrain.recordings.CurrentTable;
import io.entrain.training.LocalExperiment;
import io.entrain.training.SmallExperiment;
import io.entrain.training.TestOptions;
import io.entrain.training.metrics.IntracellularRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests perturbations of a network with noise in pairs of trials, on processors and on a device. */
class PerturbationOnDeviceTest {
  private static final String PARAMETERS =
      "Ncells = 40, K = 4, L = 4, LX = 2, wpX = 3, sig = 0.6, stim_on = 1 ms, stim_off = 2 ms, train_duration = 10 ms, learn_every = 1 ms, "
          + "wid = 1 ms, u0_skip_time = 1 ms";

  @TempDir
  Path directory;

  private byte[] results(Backend backend, Change change, List<PerturbationResults> results) throws IOException {
    PerturbationChoice choice = new PerturbationChoice("", change, null, null);
    new PerturbationRunner(
        LocalExperiment.open(directory, backend), new PerturbationOptions(2, 0, null, 1, null, null, null, null), ProgressListener.NONE)
        .run(List.of(choice), (tested, _) -> results.add(tested));
    return Files.readAllBytes(PerturbationResultsFile.write(directory, results.getLast()));
  }

  @Test
  void shouldGiveTheResultsOfProcessors() throws IOException {
    new SmallExperiment(directory, PARAMETERS).init();
    for (Change change : List.of(new Change.Silence("50%"), new Change.Cut("from.excitatory"))) {
      List<PerturbationResults> results = new ArrayList<>();
      assertThat(results(new TestBackend(), change, results)).isEqualTo(results(Backend.processors(), change, results));
      assertThat(Arrays.stream(changes(results.getFirst())).map(Math::abs).sum()).isPositive();
    }
  }

  @Test
  void shouldChangeNoSpikeWithADriveOfZero() throws IOException {
    new SmallExperiment(directory, PARAMETERS).init();
    List<PerturbationResults> results = new ArrayList<>();
    results(new TestBackend(), new Change.Drive("neuron > 0", 0), results);
    assertThat(changes(results.getFirst())).containsOnly(0.0);
    assertThat(Arrays.stream(results.getFirst().tasks().getFirst().ratesHz()[0]).sum()).isPositive();
  }

  private static Change patterned(int rows) {
    double[][] factors = new double[rows][];
    Arrays.setAll(factors, row -> IntStream.range(0, 40).mapToDouble(neuron -> neuron + row).toArray());
    return new Change.Drive("neuron > 0", 0.2, new DrivePattern("0123abcd", new CurrentTable("pattern", new double[][][] {factors})));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldGiveEachNeuronItsCurrentInEachRow(int rows) throws IOException {
    new SmallExperiment(directory, PARAMETERS).init();
    List<PerturbationResults> results = new ArrayList<>();
    assertThat(results(new TestBackend(), patterned(rows), results)).isEqualTo(results(Backend.processors(), patterned(rows), results));
    assertThat(Arrays.stream(changes(results.getFirst())).sum()).isPositive();
  }

  @Test
  void shouldRecordThePotentialsOfProcessors() throws IOException {
    new SmallExperiment(directory, PARAMETERS).init();
    IntracellularRecorder.Choice recorded = new IntracellularRecorder.Choice(new int[] {35, 2}, 0.5);
    TestOptions options = new TestOptions(2, null, null, 1, null, null, TestOptions.Sampling.INDEPENDENT, recorded, false, null);
    LocalExperiment.open(directory, Backend.processors()).test(options, ProgressListener.NONE);
    byte[] expected = Files.readAllBytes(directory.resolve(IntracellularRecorder.NAME));
    Files.delete(directory.resolve(IntracellularRecorder.NAME));
    LocalExperiment.open(directory, new TestBackend()).test(options, ProgressListener.NONE);
    assertThat(directory.resolve(IntracellularRecorder.NAME)).hasBinaryContent(expected);
  }

  private static double[] changes(PerturbationResults results) {
    return results.tasks().getFirst().neurons().stream().flatMapToDouble(bin -> Arrays.stream(bin.meanHz())).toArray();
  }
}

package io.entrain.training;

import static io.entrain.training.ArrayComparison.wholeArrays;
import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.hdf5.Hdf5File;
import io.entrain.training.metrics.InputBalance;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TestResultsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputBalanceTest {
  private static final int[] ALL = IntStream.range(0, 100).toArray();

  @TempDir
  Path directory;

  private TestResults test(int threads) {
    TestOptions.SpikeOutput spikes = new TestOptions.SpikeOutput(null, SpikeFormat.SONATA);
    return LocalExperiment.open(directory).test(new TestOptions(3, ALL, null, threads, spikes), ProgressListener.NONE);
  }

  private static double meanCurrent(TestResults.Task task, int neuron) {
    return task.trials().stream().flatMapToDouble(trial -> Arrays.stream(trial.current(neuron))).average().orElseThrow();
  }

  @Test
  void shouldSumToTheMeanCurrentOfTheSimulation() throws IOException {
    new SmallExperiment(directory, "train_duration = 2000 ms, tau_plas = 20 ms, LX = 4, wpX = 2, sig = 0.3").init().train(2, null, 2);
    TestResults results = test(2);
    InputBalance balance = results.balances().getFirst();
    for (int neuron : ALL) {
      assertThat(balance.excitation()[neuron]).isPositive();
      assertThat(balance.inhibition()[neuron]).isNegative();
      assertThat(balance.excitation()[neuron] + balance.inhibition()[neuron])
          .isCloseTo(meanCurrent(results.tasks().getFirst(), neuron), Offset.offset(0.01));
    }
  }

  @Test
  void shouldBeTheSameInBothFilesWhateverTheNumberOfThreads() throws IOException {
    new SmallExperiment(directory, "").init();
    TestResults results = test(1);
    try (Hdf5File spikes = Hdf5File.open(directory.resolve(SpikeFormat.SONATA.fileName()))) {
      assertThat(InputBalance.read(spikes)).usingRecursiveComparison(wholeArrays()).isEqualTo(results.balances());
    }
    test(3);
    assertThat(TestResultsFile.read(directory.resolve(TestResultsFile.NAME)).balances()).usingRecursiveComparison(wholeArrays())
        .isEqualTo(results.balances());
  }
}

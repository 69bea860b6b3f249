package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.entrain.analysis.Selectivity;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.request.EmbedRequest;
import io.entrain.training.LoopSummary;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbedJobIT {
  private static final int ROWS = 40;

  @TempDir
  Path folder;

  /** Stops the training after a loop, and keeps the analyses. */
  private static final class Listener implements JobListener {
    private final int lastLoop;
    private final List<Integer> loops = new ArrayList<>();
    private final List<AnalyseJob.Network> analyses = new ArrayList<>();

    Listener(int lastLoop) {
      this.lastLoop = lastLoop;
    }

    @Override
    public void loopCompleted(LoopSummary summary) {
      loops.add(summary.loop());
    }

    @Override
    public boolean stopRequested() {
      return loops.contains(lastLoop);
    }

    @Override
    public void report(JobEvent event) {
      if (event instanceof AnalyseJob.Network network) {
        analyses.add(network);
      }
    }
  }

  /** Ramps around log-normal mean rates, in two conditions. */
  private EmbedRequest request(String name, int neurons, @Nullable Integer loops, int trials, String... settings) {
    Random random = new Random(1);
    double[][][] ratesHz = new double[2][ROWS][neurons];
    for (int neuron = 0; neuron < neurons; neuron++) {
      double meanHz = 6 * StrictMath.exp(0.6 * random.nextGaussian());
      for (double[][] condition : ratesHz) {
        double slope = 0.7 * random.nextGaussian();
        for (int row = 0; row < ROWS; row++) {
          condition[row][neuron] = meanHz * StrictMath.exp(slope * row / ROWS);
        }
      }
    }
    Path file = folder.resolve("rates.h5");
    new Hdf5Writer(FileHeader.current("")).array("rates", ratesHz).write(file);
    EmbedRequest request = new EmbedRequest();
    request.directory = folder.resolve(name);
    request.rates = List.of(file.toString());
    request.binS = 0.02;
    request.seed = 1L;
    request.loops = loops;
    request.trials = trials;
    request.set = List.of(settings);
    return request;
  }

  private static EmbedJob.Result run(EmbedRequest request, int threads, Listener listener) {
    return EmbedJob.run(request, JobContext.local(threads, listener));
  }

  @Test
  void shouldContinueAfterAnInterruptionWithTheSameResult() {
    String small = "Ncells = 240, L = 8, LX = 8";
    Listener stopping = new Listener(3);
    assertThat(run(request("stopped", 20, 6, 2, small), 1, stopping).evaluation()).isNull();
    Listener continuing = new Listener(0);
    EmbedJob.Result continued = run(request("stopped", 20, 6, 2, small), 1, continuing);
    assertThat(continuing.loops).containsExactly(4, 5, 6);
    assertThat(Objects.requireNonNull(continued.evaluation()))
        .isEqualTo(run(request("whole", 20, 6, 2, small), 2, new Listener(0)).evaluation());
    Listener repeating = new Listener(0);
    assertThat(run(request("stopped", 20, 6, 2, small), 1, repeating).evaluation().weights()).isEqualTo(continued.evaluation().weights());
    assertThat(repeating.loops).isEmpty();
    assertThat(repeating.analyses).isEmpty();
  }

  @Tag("slow")
  @Test
  void shouldGiveTheChosenNetworkTheRecordedRatesAndSelectivity() {
    EmbedRequest request = request("chosen", 600, null, 30);
    Listener listener = new Listener(0);
    run(request, 1, listener);
    assertThat(CompareRatesJob.run(request.directory, 100, JobContext.local(1, JobListener.NONE)).scores()).hasSize(2).allSatisfy(score -> {
      assertThat(score.networkHz()).isCloseTo(score.recordedHz(), withinPercentage(10));
      assertThat(score.explainedAroundMean()).isGreaterThan(0.85);
    });
    List<Selectivity> selectivity = listener.analyses.getFirst().analysis().selectivity();
    assertThat(selectivity).extracting(Selectivity::population).startsWith("recorded", "trained");
    assertThat(selectivity.get(1).mean()).isCloseTo(selectivity.getFirst().mean(), withinPercentage(25));
  }
}

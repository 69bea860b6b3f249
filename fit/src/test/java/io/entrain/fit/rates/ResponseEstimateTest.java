package io.entrain.fit.rates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.fit.data.RateTable;
import io.entrain.recordings.SmoothingKernel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Two tasks, 40 neurons with known rates and Poisson spikes, windows of 1 s. */
class ResponseEstimateTest {
  private static final int NEURONS = 40;
  private static final int ROWS = 50;
  private static final double BIN_MS = 20;

  private final Random random = new Random(3);

  /** Every second neuron responds, others fire at a constant rate. Some responses differ between the tasks. */
  private static double rate(int task, int neuron, double timeMs) {
    double response = neuron % 2 == 0 ? Math.exp(-Math.pow((timeMs - 20 * neuron - 100) / 60, 2)) : 0;
    return 5 + 20 * response * (neuron % 4 == 0 && task == 1 ? 0.2 : 1);
  }

  private SpikeTrains spikes(int trials) {
    List<Trial> drawn = new ArrayList<>();
    for (int trial = 0; trial < trials; trial++) {
      List<double[]> spikes = new ArrayList<>();
      for (int neuron = 0; neuron < NEURONS; neuron++) {
        for (double time = 0.5; time < ROWS * BIN_MS; time++) {
          if (random.nextDouble() < rate(trial % 2, neuron, time) / 1000) {
            spikes.add(new double[] {time, neuron});
          }
        }
      }
      drawn.add(
          new Trial(
              trial % 2, 0, spikes.stream().mapToDouble(spike -> spike[0]).toArray(),
              spikes.stream().mapToInt(spike -> (int) spike[1]).toArray()));
    }
    return new SpikeTrains(NEURONS, ROWS * BIN_MS, drawn);
  }

  /** Mean squared difference to the true rates, Hz^2. */
  private static double error(List<float[]> rates) {
    double sum = 0;
    for (int task = 0; task < 2; task++) {
      for (int i = 0; i < ROWS * NEURONS; i++) {
        double difference = rates.get(task)[i] - rate(task, i % NEURONS, (i / NEURONS + 0.5) * BIN_MS);
        sum += difference * difference / 2 / ROWS / NEURONS;
      }
    }
    return sum;
  }

  /** Mean numbers of spikes, smoothed with a Gaussian. */
  private static List<float[]> smoothed(SpikeTrains spikes, double sdMs) {
    List<float[]> tables = List.of(new float[ROWS * NEURONS], new float[ROWS * NEURONS]);
    for (Trial trial : spikes.trials()) {
      for (int spike = 0; spike < trial.timesMs().length; spike++) {
        int row = (int) (trial.timesMs()[spike] / BIN_MS);
        tables.get(trial.task())[row * NEURONS + trial.neurons()[spike]] += (float) (2000 / (BIN_MS * spikes.trials().size()));
      }
    }
    SmoothingKernel kernel = new SmoothingKernel(SmoothingKernel.Shape.GAUSS, sdMs / 1000);
    int reach = kernel.reach(BIN_MS / 1000);
    for (float[] table : tables) {
      for (int neuron = 0; neuron < NEURONS; neuron++) {
        double[] column = new double[ROWS + 2 * reach];
        for (int row = 0; row < column.length; row++) {
          column[row] = table[Math.clamp(row - reach, 0, ROWS - 1) * NEURONS + neuron];
        }
        double[] smooth = kernel.smooth(column, BIN_MS / 1000);
        for (int row = 0; row < ROWS; row++) {
          table[row * NEURONS + neuron] = (float) smooth[row];
        }
      }
    }
    return tables;
  }

  @Test
  void shouldBeCloserToTheTruthThanAnyFixedSmoothing() {
    SpikeTrains spikes = spikes(20);
    double error = error(new ResponseEstimate(spikes, ROWS, BIN_MS).rates(0).stored());
    for (double sdMs : new double[] {10, 30, 50, 100, 200}) {
      assertThat(error).as("smoothing of %s ms", sdMs).isLessThan(0.9 * error(smoothed(spikes, sdMs)));
    }
  }

  @Test
  void shouldKeepMoreOfTheResponseWithMoreTrials() {
    assertThat(error(new ResponseEstimate(spikes(200), ROWS, BIN_MS).rates(0).stored()))
        .isLessThan(0.3 * error(new ResponseEstimate(spikes(10), ROWS, BIN_MS).rates(0).stored()));
  }

  @Test
  void shouldFindNoResponseInConstantRates() {
    Trial[] trials = new Trial[20];
    Arrays.setAll(trials, i -> {
      double[] times = random.doubles(400, 0, ROWS * BIN_MS).sorted().toArray();
      return new Trial(i % 2, 0, times, random.ints(times.length, 0, NEURONS).toArray());
    });
    List<float[]> rates = new ResponseEstimate(new SpikeTrains(NEURONS, ROWS * BIN_MS, List.of(trials)), ROWS, BIN_MS).rates(0).stored();
    for (float[] table : rates) {
      for (float rate : table) {
        assertThat(rate).isBetween(6f, 14f);
      }
    }
  }

  /** All neurons were expected to fire like those that do not respond. */
  @Test
  void shouldFindWhereNeuronsFireMoreThanExpected() {
    float[] expected = new float[ROWS * NEURONS];
    Arrays.fill(expected, 5);
    List<float[]> excess =
        ResponseEstimate.excess(spikes(200), RateTable.ofStored(List.of(expected, expected), NEURONS), BIN_MS, 0).stored();
    List<float[]> rates = excess.stream().map(table -> {
      float[] sum = table.clone();
      for (int i = 0; i < sum.length; i++) {
        sum[i] += 5;
      }
      return sum;
    }).toList();
    assertThat(error(rates)).isLessThan(0.6);
    assertThat(error(List.of(expected, expected))).isGreaterThan(5);
  }

  @Test
  void shouldKnowTheRatesBetweenTheCentresOfRows() {
    ResponseEstimate estimate = new ResponseEstimate(spikes(100), ROWS, BIN_MS);
    float[] later = estimate.rates(BIN_MS).stored().getFirst();
    float[] now = estimate.rates(0).stored().getFirst();
    for (int i = 0; i < (ROWS - 1) * NEURONS; i++) {
      assertThat(later[i]).isCloseTo(now[i + NEURONS], within(1e-3f));
    }
  }
}

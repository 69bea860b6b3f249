package io.entrain.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.RollingWindow;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollingAverageTest {
  @ParameterizedTest
  @CsvSource({"400, 100, 500, 10, 20", "400, 200, 350, 10, 10", "0, 10, 30, 1, 40", "100, 100, 20, 10, 5"})
  void shouldAverageTheSamplesOfEachWindow(int stimOff, int learn, int halfWidth, int period, int rows) {
    RollingWindow window = new RollingWindow(stimOff, learn, halfWidth, period, rows);
    int[] measuredCounts = new int[rows];
    double[][] averages = new double[rows][];
    RollingAverage average = new RollingAverage(window, 2, (row, samples, values) -> {
      measuredCounts[row] = samples;
      averages[row] = values.clone();
    });
    double[][] sums = new double[rows][2];
    int[] counts = new int[rows];
    Random random = new Random(1);
    int increment = (int) Math.rint(2.0 * halfWidth / learn - 1);
    for (int step = 1; step <= stimOff + learn * rows; step++) {
      double[] sample = {random.nextGaussian(), random.nextGaussian()};
      if (step <= stimOff || step % period != 0) {
        assertThat(window.samples(step)).isFalse();
        continue;
      }
      average.add(step, sample);
      int first = Math.floorDiv(step - stimOff - halfWidth, learn) + 1;
      for (int row = Math.max(first, 1); row <= Math.min(first + increment, rows); row++) {
        sums[row - 1][0] += sample[0];
        sums[row - 1][1] += sample[1];
        counts[row - 1]++;
      }
    }
    average.end();
    assertThat(measuredCounts).isEqualTo(counts);
    for (int row = 0; row < rows; row++) {
      assertThat(averages[row][0]).isCloseTo(sums[row][0] / counts[row], within(1e-12));
      assertThat(averages[row][1]).isCloseTo(sums[row][1] / counts[row], within(1e-12));
    }
  }

  @Test
  void shouldGiveNaNWithoutSamples() {
    double[] averages = new double[3];
    RollingAverage average = new RollingAverage(new RollingWindow(0, 10, 10, 1, 3), 1, (row, _, values) -> averages[row] = values[0]);
    average.add(5, new double[] {2});
    average.end();
    assertThat(averages).containsExactly(2, Double.NaN, Double.NaN);
  }
}

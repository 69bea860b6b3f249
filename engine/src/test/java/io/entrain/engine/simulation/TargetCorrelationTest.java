package io.entrain.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.input.TargetCorrelation;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TargetCorrelationTest {
  @Test
  void shouldAgreeWithTheCorrelationThatIsComputedRowByRow() {
    int rows = 50;
    NeuronRange range = new NeuronRange(3, 7);
    Random random = new Random(2);
    double[][] x = new double[4][rows];
    double[][] y = new double[4][rows];
    RealArray[] targets = new RealArray[rows];
    for (int row = 0; row < rows; row++) {
      targets[row] = RealArray.allocate(Precision.FLOAT64, 8);
      for (int i = 0; i < 4; i++) {
        y[i][row] = i == 2 ? 0.3 : 1000 + random.nextGaussian();
        x[i][row] = i == 3 && row == 9 ? Double.NaN : 0.5 * y[i][row] + random.nextGaussian();
        targets[row].set(3 + i, y[i][row]);
      }
    }
    RunningCorrelation correlation = new RunningCorrelation(new NeuronTable(new NeuronRange(0, 8), targets), range);
    for (int row = 0; row < rows; row++) {
      correlation.complete(row, 1, new double[] {x[0][row], x[1][row], x[2][row], x[3][row]});
    }
    double[] measured = new double[4];
    correlation.copyTo(measured);
    assertThat(measured[0]).isCloseTo(TargetCorrelation.of(x[0], y[0]), within(1e-12)).isBetween(0.1, 0.9);
    assertThat(measured[1]).isCloseTo(TargetCorrelation.of(x[1], y[1]), within(1e-12));
    assertThat(measured[2]).isNaN();
    assertThat(measured[3]).isNaN();
  }

  @Test
  void shouldComputeThePearsonCorrelation() {
    double[] x = {1, 2, 3, 4};
    assertThat(TargetCorrelation.of(x, new double[] {2, 4, 6, 8})).isEqualTo(1);
    assertThat(TargetCorrelation.of(x, new double[] {4, 3, 2, 1})).isEqualTo(-1);
    assertThat(TargetCorrelation.of(x, new double[] {1, 3, 2, 4})).isCloseTo(0.8, within(1e-15));
    assertThat(TargetCorrelation.of(x, new double[] {5, 5, 5, 5})).isNaN();
    assertThat(TargetCorrelation.of(x, new double[] {1, Double.NaN, 2, 3})).isNaN();
  }
}

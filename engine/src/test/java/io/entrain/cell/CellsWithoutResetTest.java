package io.entrain.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.cell.SingleCell.Trace;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A cell fires once for each crossing of its threshold if a spike does not reset it. */
class CellsWithoutResetTest {
  private static final String HODGKIN_HUXLEY = """
      state { v = -65, m = 0.053, h = 0.596, n = 0.318, spikes = 0 }, threshold = "v > 0", scale { potential = 10, current = 10 }
      step = [
        "dm/dt = (0.1*(v + 40)/(1 - exp(-(v + 40)/10))*(1 - m) - 4*exp(-(v + 65)/18)*m)/(1 ms)"
        "dh/dt = (0.07*exp(-(v + 65)/20)*(1 - h) - h/(1 + exp(-(v + 35)/10)))/(1 ms)"
        "dn/dt = (0.01*(v + 55)/(1 - exp(-(v + 55)/10))*(1 - n) - 0.125*exp(-(v + 65)/80)*n)/(1 ms)"
        "dv/dt = (120*m^3*h*(50 - v) + 36*n^4*(-77 - v) + 0.3*(-54.4 - v) + I + 0*spikes)/(1 ms)"
      ]
      """;

  /** Five pulses in 500 steps. */
  private static double pulses(int step) {
    return step % 100 < 50 ? 3 : 0;
  }

  /** With 10 uA/cm^2, the squid axon fires at 68 Hz, and its later action potentials reach 30 mV. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"'' | 1", "'' | 100", "reset = [] | 0", "reset = \"v = v\" | 1", "reset = \"v += 0\" | 100", "reset = \"spikes += 1\" | 1"})
  void shouldFireOnceInEachActionPotential(String reset, int refractorySteps) {
    SingleCell cell = SingleCell.of(SingleCell.equations(HODGKIN_HUXLEY + reset, 0.02), 0.02, refractorySteps);
    for (Trace trace : new Trace[] {cell.inSinglePrecision(10_000, _ -> 1), cell.inDoublePrecision(10_000, _ -> 1)}) {
      assertThat(trace.spikes()).hasSize(14).isEqualTo(trace.crossings(0));
      assertThat(10 * Arrays.stream(trace.potentials(), 5000, 10_000).max().orElseThrow()).isBetween(29.0, 33.0);
    }
  }

  /** The opening rates of m and n are 0/0 at these potentials. */
  @ParameterizedTest
  @ValueSource(doubles = {-40, -55})
  void shouldTakeTheLimitAtARemovableSingularity(double potential) {
    SingleCell at = SingleCell.of(SingleCell.equations(HODGKIN_HUXLEY + "state.v = " + potential, 0.02), 0.02, 1);
    SingleCell beside = SingleCell.of(SingleCell.equations(HODGKIN_HUXLEY + "state.v = " + (potential + 1e-6), 0.02), 0.02, 1);
    double[] expected = beside.inDoublePrecision(20, _ -> 1).potentials();
    assertThat(at.inSinglePrecision(20, _ -> 1).potentials()).containsExactly(expected, within(0.01));
    assertThat(at.inDoublePrecision(20, _ -> 1).potentials()).containsExactly(expected, within(0.01));
  }

  @Test
  void shouldDropACrossingInTheRefractoryPeriod() {
    CellModel equations = SingleCell.equations("state.v = 0, step = \"v = I\", threshold = \"v > 1\"", 0.5);
    for (CellModel model : new CellModel[] {equations, SingleCell.plugin(() -> new SingleCell.JavaCell((_, input) -> input))}) {
      assertThat(SingleCell.of(model, 0.5, 120).inSinglePrecision(460, CellsWithoutResetTest::pulses).spikes())
          .containsExactly(1, 200, 400);
    }
  }

  @Test
  void shouldFireOnceIfTheResetMissesTheVariableOfTheThreshold() {
    SingleCell cell = SingleCell.of("state.w = 0, step = \"dv/dt = I/(90 ms); dw/dt = (I - w)/(5 ms)\", threshold = \"w > 1\"");
    assertThat(cell.inSinglePrecision(499, CellsWithoutResetTest::pulses).spikes()).hasSize(5);
  }

  /** These resets leave the cell above its threshold, by an input of 30 thresholds. */
  @ParameterizedTest
  @ValueSource(
      strings = {"step = \"dv/dt = (I - v)/(5 ms)\", reset = \"v -= 1\"",
        "state.theta = 1, step = \"v = I\", threshold = \"v > theta\", reset = \"theta += 1\"",
        "state { theta = 1, gap = 0 }, step = \"v = I; gap = v - theta\", threshold = \"gap > 0\", reset = \"theta += 1\"",
        "state.w = 0, step = \"net = I - w; v = net\", reset = \"w += 1\""})
  void shouldFireAgainAfterAnyResetThatWorksAgainstTheThreshold(String model) {
    assertThat(SingleCell.of(model).inSinglePrecision(20, _ -> 30).spikes()).hasSize(10);
  }

  @Test
  void shouldFireOnceForEachCrossingOfACellInJava() {
    SingleCell cell = SingleCell.of(SingleCell.plugin(() -> new SingleCell.JavaCell((v, input) -> v + 0.1 * (input - v))), 0.5, 4);
    Trace trace = cell.inSinglePrecision(499, CellsWithoutResetTest::pulses);
    assertThat(trace.spikes()).hasSize(5).isEqualTo(trace.crossings(1));
    assertThat(Arrays.copyOf(trace.potentials(), 49)).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void shouldLetACellInJavaFireAgainIfItsThresholdJumps() {
    ScalarCellModel adaptive = SingleCell.plugin(() -> new SingleCell.JavaCell((_, input) -> input) {
      private double threshold;

      @Override
      public void begin() {
        threshold = 1;
      }

      @Override
      public boolean fires(double potential) {
        return potential > threshold;
      }

      @Override
      public double reset(double potential) {
        threshold++;
        return potential;
      }
    });
    assertThat(SingleCell.of(adaptive, 0.5, 1).inSinglePrecision(20, _ -> 30).spikes()).hasSize(10);
  }
}

package io.entrain.cell;

import static io.entrain.cell.CellDriver.filled;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.network.NeuronRange;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.DoubleBinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CellCheckTest {
  private static final int STEPS = 2000;

  private static CellCheck check(DoubleBinaryOperator step) {
    return new CellCheck(SingleCell.of(SingleCell.plugin(() -> new SingleCell.JavaCell(step)), 0.5, 1).constants());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "step = \"dv/dt = (I - v)/(0.2 ms)\" | the time constant of v in neuron 1 is 0.2 ms: must be at least dt = 0.5 ms",
        "step = \"dv/dt = (I - v)/(0.49 ms)\" | of v in neuron 1 is 0.49 ms",
        "step = \"gap = I - v; v += gap*dt/(0.25 ms)\" | of v in neuron 1 is 0.25 ms",
        "parameters.k = \"dt/(0.3 ms)\", step = \"v = (1 - k)*v + k*I\" | of v in neuron 1 is 0.3 ms",
        "state.w = 0, step = \"dv/dt = (I - v - w)/(10 ms); dw/dt = -w*(5 kHz)\" | of w in neuron 1 is 0.2 ms",
        "state.m = 0.5, step = \"dv/dt = (I - v)/(10 ms); dm/dt = (1 - m - 3*exp(-v)*m)/(1 ms)\" | of m in neuron 1 is 0.25 ms",
        "state.v = \"-70 mV\", step = \"dv/dt = (I - 30 nS*(v + 70 mV))/(3 pF)\", threshold = \"v > 0 mV\", reset = [], "
            + "scale { potential = 20 mV, current = 1 nA } | of v in neuron 1 is 0.1 ms",
        "state.d = 0, step = \"dv/dt = I/(10 ms) + (d - v)/(0.6 ms); dd/dt = (v - d)/(0.6 ms)\" | coupled variables in neuron 1 is 0.3 ms",
        "state.w = 0, step = \"dv/dt = (I - v)/(100 ms) - w*0.3 kHz; dw/dt = v*0.3 kHz - w/(100 ms)\" | a period of 21 ms, which steps"
      })
  void shouldRefuseEquationsThatAreFasterThanTheStep(String model, String message) {
    assertThatThrownBy(() -> new CellCheck(SingleCell.of(model).constants()).requireAccurate(STEPS)).isInstanceOf(ConfigException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"step = \"dv/dt = (I - v)/(0.5 ms)\"", "step = \"v = I + (v - I)*exp(-dt/(0.01 ms))\"", "step = \"v = I - 0.9*v\"",
        "state.t = 0, step = \"dv/dt = (I + t)/(10 ms); dt/dt = 1 Hz\"", "step = \"dv/dt = (I - 9*floor(v))/(1 ms)\"",
        "state.w = 0, step = \"dv/dt = (I - v)/(10 ms) - w*0.3 kHz; dw/dt = v*0.3 kHz - w/(10 ms)\"",
        "state.w = 0, step = \"v += dt*(I/(10 ms) - w*0.3 kHz); w += dt*v*0.3 kHz\"",
        "state { v = -62.26, u = -13 }, step = \"dv/dt = (0.04*v^2 + 5*v + 140 - u + I)/ms; du/dt = 0.02*(0.2*v - u)/ms\""})
  void shouldAcceptEquationsThatTheStepFollows(String model) {
    assertThatCode(() -> new CellCheck(SingleCell.of(model).constants()).requireAccurate(STEPS)).doesNotThrowAnyException();
  }

  @Test
  void shouldFindTheOneNeuronWhoseParameterIsTooFast() {
    double[] tauMs = filled(50, 10);
    tauMs[36] = 0.05;
    EquationModel model = SingleCell.equations("""
        parameters.tau { distribution = uniform, min = 0 ms, max = 9 ms }, state.v = z
        step = "dv/dt = (I - v)/tau", threshold = "v > 1"
        """, 0.1, tauMs);
    assertThatThrownBy(() -> new CellCheck(CellDriver.constants(model, 3, filled(50, 150))).requireAccurate(STEPS))
        .hasMessageContaining("of v in neuron 37 is 0.05 ms");
  }

  @Test
  void shouldSimulateButNotInitialiseACellInJavaThatOvershootsAndIsStable() {
    CellCheck check = check((v, input) -> v + 0.5 / 0.4 * (input - v + 0.1 * StrictMath.exp((v - 2) / 0.1)));
    check.requireStable(new NeuronRange(0, 1));
    assertThatThrownBy(() -> check.requireAccurate(STEPS)).hasMessageContaining("of v in neuron 1 is 0.4 ms");
  }

  @Test
  void shouldNotSimulateACellInJavaThatIsUnstable() {
    assertThatThrownBy(() -> check((v, input) -> v + 0.5 / 0.2 * (input - v)).requireStable(new NeuronRange(0, 1)))
        .hasMessageContaining("of v in neuron 1 is 0.2 ms");
  }

  @Test
  void shouldNotTakeTheNoiseOfACellInJavaForItsSlope() {
    Random random = new Random(1);
    for (int neuron = 0; neuron < 50; neuron++) {
      assertThatCode(() -> check((v, _) -> 0.9 * v + random.nextGaussian()).requireAccurate(STEPS)).doesNotThrowAnyException();
    }
  }

  @ParameterizedTest
  @CsvSource({"0.2, 0.05, 0.01, 0.1, v (C_mem times R_mem) in neuron 1 is 0.2 ms", "10, 4, 0.01, 0.1, (1/b_s) in neuron 1 is 0.25 ms",
    "10, 0.05, 4, 0.1, (1/b_v) in neuron 1 is 0.25 ms", "10, -0.05, 0.01, 0.1, b_s of neuron 1 = -0.05/ms: must not be negative",
    "10, 0.05, 0.01, 1, reset to E_l + f_v*thresh - delta_v = 1: must be below thresh + delta_thresh_s = 1"})
  void shouldRefuseTheConstantsOfGlifCells(double tauMs, double spikeRate, double voltageRate, double factor, String message) {
    double[] one = {1};
    double[] zero = {0};
    GlifModel model = new GlifModel(
        one, new GlifModel.Membrane(new double[] {1 / tauMs}, one, zero), new GlifModel.Reset(zero, new double[] {factor}, zero),
        Optional.of(new GlifModel.SpikeAdaptation(new double[] {spikeRate}, zero)),
        Optional.of(new GlifModel.VoltageAdaptation(zero, new double[] {voltageRate})), List.of());
    assertThatThrownBy(() -> new CellCheck(SingleCell.of(model, 0.5, 1).constants()).requireAccurate(STEPS)).hasMessageContaining(message);
  }
}

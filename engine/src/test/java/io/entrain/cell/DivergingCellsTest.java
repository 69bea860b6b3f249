package io.entrain.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronRange;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cells of each kind are refused during a trial if their state diverges, and only then. */
class DivergingCellsTest {
  private static final String LEAKY = "dv/dt = (I - v)/(10 ms)";

  private static void assertRefused(SingleCell cell, String message) {
    assertThatThrownBy(() -> cell.inSinglePrecision(240, _ -> 1.5)).isInstanceOf(ConfigException.class).hasMessageContaining(message);
    assertThatThrownBy(() -> cell.inDoublePrecision(240, _ -> 1.5)).isInstanceOf(ConfigException.class).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "step = \"dv/dt = (I - 3 + v)/(0.05 ms)\" | neuron 1 diverges: v runs towards minus infinity after 2 ms of a trial",
        "step = \"dv/dt = (I - 3 + v)/(10 ms)\" | v runs towards minus infinity",
        "step = \"dv/dt = (I + v)/(5 ms)\", reset = [] | v runs towards plus infinity",
        "step = \"dv/dt = (I - v)/(10 ms)\", reset = \"v = 3*v\" | v runs towards plus infinity",
        "state.w = 1, step = \"dv/dt = (I - v)/(10 ms); dw/dt = w/(1 ms)\" | w runs towards plus infinity",
        "state.w = 0, step = \"dv/dt = (I - v)/(10 ms); w = 1/(v - v)\" | w runs towards plus infinity after 0.5 ms",
        "state.w = 0, step = \"dv/dt = (I - v)/(10 ms)\", reset = \"v = 0; w = log(v)\" | w runs towards minus infinity",
        "state.w = 0, step = \"dv/dt = (I - v)/(10 ms); w = sqrt(0.9 - v)\", reset = \"v = 0; w = 0\" | w is NaN",
        "state.w = 0, step = \"dv/dt = sqrt(v - 5)/(1 ms); dw/dt = I/(20 ms)\", threshold = \"w > 1\", reset = \"w = 0\" | v is NaN",
        "step = \"dv/dt = (I - v)/(10 ms)\", threshold = \"sqrt(v - 1) > 0\" | a side of the threshold is NaN",
        "step = \"dv/dt = (I - v)/(0.2 ms)\" | the time constant of v in neuron 1 is 0.2 ms after 0.5 ms of a trial",
        "state.g = 0, step = \"dv/dt = (I - v*(1 + g))/(10 ms); dg/dt = -g/(90 ms)\", reset = \"v = 0; g += 90\" | time constant of v in"
      })
  void shouldRefuseEquationsWhicheverVariableDiverges(String model, String message) {
    assertRefused(SingleCell.of(model), message);
  }

  /** An upswing to infinity, a large reset, a peak far above the scale, a variable that jumps, and a discrete map. */
  @ParameterizedTest
  @ValueSource(
      strings = {"step = \"dv/dt = (I - v + exp(100*(v - 0.5)))/(10 ms)\", threshold = \"v > 50\"",
        "step = \"dv/dt = (I - v)/(2 ms)\", reset = \"v = -1e6\"",
        "state.v = \"2e4*z\", step = \"dv/dt = (2e4*I - v)/(10 ms)\", threshold = \"v > 2e4\"",
        "state.t = 0, step = \"dv/dt = (I - v)/(10 ms); t += dt/ms; t -= 14.51*floor(t/14.51)\"",
        "state.x = 0.3, step = \"x = 3.9*x*(1 - x); v = I*x\""})
  void shouldAcceptEquationsThatStayBounded(String model) {
    assertThat(SingleCell.of(model).inSinglePrecision(1000, _ -> 1.5).spikes()).hasSizeGreaterThan(3);
    assertThat(SingleCell.of(model).inDoublePrecision(1000, _ -> 1.5).spikes()).hasSizeGreaterThan(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"min(max(v - w, -1), 1)", "(2/(1 + exp(2*(w - v))) - 1)", "(v - w)/(1 + abs(v - w))"})
  void shouldRefuseAFastVariableWhoseDerivativeSaturates(String derivative) {
    assertRefused(SingleCell.of(follower(derivative, 0.1)), "the time constant of w in neuron 1 is 0.1");
  }

  /** The steps of the first one overshoot, but by less each time. The second one has no time constant, and only changes its direction. */
  @ParameterizedTest
  @ValueSource(strings = {"min(max(v - w, -1), 1)", "(v - w)/abs(v - w)"})
  void shouldAcceptStepsThatLeapOverAnEquilibriumWithoutGrowing(String derivative) {
    assertThat(SingleCell.of(follower(derivative, 0.3)).inSinglePrecision(1000, _ -> 1.5).spikes()).hasSizeGreaterThan(3);
    assertThat(SingleCell.of(follower(derivative, 0.3)).inDoublePrecision(1000, _ -> 1.5).spikes()).hasSizeGreaterThan(3);
  }

  /** The time constant falls to 0.3 ms. The potential approaches 0.9, but a step from the reset reaches 1.5. */
  @Test
  void shouldRefuseAStableVariableWhoseStepsAloneCrossTheThreshold() {
    SingleCell cell = SingleCell.of("state.k = 0.1, step = \"dv/dt = (I - v)*k/(1 ms); dk/dt = (3.3 - k)/(5 ms)\"");
    assertThatThrownBy(() -> cell.inSinglePrecision(1000, step -> step < 101 ? 0 : 0.9))
        .hasMessageContaining("the time constant of v in neuron 1 is 0.3");
    assertThat(cell.inSinglePrecision(1000, step -> step % 2 * 0.1).spikes()).isEmpty();
  }

  private static String follower(String derivative, double tauMs) {
    return "state.w = -7.5, step = \"" + LEAKY + "; dw/dt = " + derivative + "/(" + tauMs + " ms)\"";
  }

  @Test
  void shouldAcceptAPotentialThatFollowsAHugeInput() {
    SingleCell.Trace trace = SingleCell.of("step = \"" + LEAKY + "\"").inSinglePrecision(1000, step -> step < 100 ? -1e6 : 1.5);
    assertThat(trace.potentials()[98]).isLessThan(-9e5);
    assertThat(trace.spikes()).isNotEmpty();
  }

  @Test
  void shouldNameTheNeuronOfTheNetworkForACopyOfIt() {
    NeuronConstants constants = SingleCell.of("step = \"v = sqrt(I - 1)\"").constants();
    NeuronRange range = new NeuronRange(0, 1);
    FloatCells cells = FloatCells.of(constants, range, _ -> 41);
    FloatSynapticCurrents currents = new FloatSynapticCurrents(constants.synapses(), range, false);
    cells.begin(new double[1]);
    assertThatThrownBy(() -> cells.advance(currents, NeuronBlock.of(range)[0], currents.external, 1, new int[range.paddedSize()], 0))
        .hasMessageContaining("neuron 42 ");
  }

  @ParameterizedTest
  @CsvSource({"-3, minus", "0, plus"})
  void shouldRefuseACellInJavaWhosePotentialDiverges(double offset, String sign) {
    ScalarCellModel model = SingleCell.plugin(() -> new SingleCell.JavaCell((v, input) -> v + 0.1 * (input + offset + v)));
    assertRefused(SingleCell.of(model, 0.5, 1), "v runs towards " + sign + " infinity");
  }

  @ParameterizedTest
  @CsvSource({"2, 0.9, v runs towards plus", "0, 3, an after-spike current runs towards plus"})
  void shouldRefuseGlifCellsThatEachSpikeAmplifies(double potentialFactor, double currentFactor, String message) {
    double[] one = {1};
    double[] zero = {0};
    GlifModel model = new GlifModel(
        one, new GlifModel.Membrane(new double[] {0.1}, one, zero), new GlifModel.Reset(zero, new double[] {potentialFactor}, zero),
        Optional.empty(), Optional.empty(),
        List.of(new GlifModel.AfterSpikeCurrent(new double[] {0.02}, new double[] {currentFactor}, new double[] {0.1})));
    assertRefused(SingleCell.of(model, 0.5, 1), message);
  }
}

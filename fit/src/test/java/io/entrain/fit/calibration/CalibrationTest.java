package io.entrain.fit.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.fit.data.RateTable;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CalibrationTest {
  private static final RateTable NO_EXCESS = RateTable.zeros(1, 1, 1);

  /** Two rows of two neurons; only the first neuron has a bias. */
  @Test
  void shouldDoubleOnlyTheBiasOfEachNeuronForTheHalfStep() {
    RateTable excess = RateTable.ofStored(List.of(new float[] {3, 1, 1, -1}), 2);
    RateTable wanted = RateTable.ofStored(List.of(new float[] {10, 30, 30, 30}), 2);
    assertThat(TargetCorrection.withWholeBias(excess, wanted, new double[] {0.1, 0}, i -> 0.1 * (1 - i)).all())
        .containsExactly(4.0, 1.0, 4.0, -1.0);
  }

  /** Each case has the losses of all pilot runs that are worthwhile: until the loss is small, hardly falls, or four were made. */
  @ParameterizedTest
  @ValueSource(strings = {"0.05", "NaN", "0.5 0.2 0.05", "0.5 0.4", "0.5 0.2 0.3", "8 4 2 1"})
  void shouldRepeatPilotRunsWhileALargeLossFalls(String losses) {
    List<Double> expected = Stream.of(losses.split(" ")).map(Double::valueOf).toList();
    double[] none = {};
    assertThat(Calibration.corrections(1, earlier -> new PilotErrors(NO_EXCESS, none, expected.get(earlier.size()), none, none, 1)))
        .map(PilotErrors::scoreLoss).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"0.02 0.05, 2", "0.3 0.35, 2", "0.05 0.5, 0", "0.5 0.2 0.4, 1"})
  void shouldCheckTheFirstCorrectionAndTakeBackOneThatHasDoneHarm(String losses, int applied) {
    List<Double> measured = Stream.of(losses.split(" ")).map(Double::valueOf).toList();
    double[] none = {};
    List<PilotErrors> errors =
        Calibration.corrections(2, earlier -> new PilotErrors(NO_EXCESS, none, measured.get(earlier.size()), none, none, 1));
    assertThat(errors).hasSameSizeAs(measured);
    assertThat(Calibration.applied(errors)).isEqualTo(errors.subList(0, applied));
  }
}

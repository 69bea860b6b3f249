package io.entrain.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FloatEquationStateTest {
  /** The potential shows a variable, or a product, with which the processor has computed. */
  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "a*b", "0.01*b^2"})
  void shouldDecayToZeroWithoutSubnormalNumbers(String shown) {
    SingleCell cell = SingleCell.of("state { a = 1, b = -1 }, step = \"da/dt = -a/(3 ms); db/dt = -b/(2 ms); v = I + " + shown + "\"");
    assertThat(Arrays.stream(cell.inSinglePrecision(1000, _ -> 0).potentials()).map(Math::abs).boxed()).endsWith(0.0)
        .allMatch(value -> value == 0 || value >= Float.MIN_NORMAL);
    assertThat(Arrays.stream(cell.inDoublePrecision(5000, _ -> 0).potentials()).map(Math::abs).boxed()).endsWith(0.0)
        .allMatch(value -> value == 0 || value >= Double.MIN_NORMAL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1e-25", "1", "1e12"})
  void shouldKeepWhatIsNotNegligibleForAVariableOfThisSize(String size) {
    SingleCell cell = SingleCell.of("state.a = %s, step = \"da/dt = -a/(5 ms); v = I - a/%s\"".formatted(size, size));
    assertThat(cell.inSinglePrecision(201, _ -> 0).potentials()[200]).isCloseTo(-StrictMath.pow(0.9, 200), withinPercentage(0.01));
  }
}

package io.entrain.config.expression;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DimensionTest {
  @ParameterizedTest
  @ValueSource(ints = {-6, -5, -4, -3, -2, -1, 1, 2, 3, 4, 5, 6})
  void shouldNameUnitsAsExpressionsDo(int halfPowers) throws ValueException {
    Dimension dimension = Dimension.ofTime(halfPowers);
    assertThat(Expression.evaluate(dimension.unit(), _ -> null)).isEqualTo(Term.constant(1, dimension));
  }
}

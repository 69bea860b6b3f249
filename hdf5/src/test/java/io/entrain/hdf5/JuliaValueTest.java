package io.entrain.hdf5;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URISyntaxException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads a file that JLD2 wrote; the README in the resources describes it. */
class JuliaValueTest {
  @ParameterizedTest
  @CsvSource({"tau, 20, -3, 1", "count, 3, 0, 0", "rate, 0.5, 3, -1", "slope, 4, -3, -1"})
  void shouldReadTheUnitsOfFieldsThatFollowFieldsWithoutData(String field, double number, double decimalExponent, double timeExponent)
      throws URISyntaxException {
    try (Hdf5File file = Hdf5File.open(Path.of(JuliaValueTest.class.getResource("quantities.jld2").toURI()))) {
      JuliaValue value = JuliaValue.of(file, "param").field(field);

      assertThat(value.unit()).isEqualTo(new JuliaUnit(decimalExponent, timeExponent));
      assertThat(value.number()).isEqualTo(number);
    }
  }
}

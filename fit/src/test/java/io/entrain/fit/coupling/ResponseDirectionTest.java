package io.entrain.fit.coupling;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.perturbation.Estimate;
import io.entrain.recordings.Dose.Direction;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponseDirectionTest {
  /** The changes are fractions of the rates, with a standard error of 0.02. */
  private static ResponseDirection direction(@Nullable Direction stated, double own, @Nullable Double neighbours, boolean excitatory) {
    return new ResponseDirection(
        Optional.ofNullable(stated), new Estimate(own, 0.02), Optional.ofNullable(neighbours).map(change -> new Estimate(change, 0.02)),
        excitatory);
  }

  @ParameterizedTest
  @CsvSource({
    "interneurons fall with their neighbours, -0.4, -0.4, false, ", "interneurons rise with their neighbours, 0.4, 0.6, false, ",
    "the neighbours may follow within their noise, -0.2, -0.02, false, ", "the stimulated neurons do not respond, 0.03, -0.5, false, ",
    "interneurons rise and suppress their neighbours, 2, -0.8, false, EXCITE",
    "interneurons fall and release their neighbours, -0.9, 1, false, INHIBIT", "the neighbours hardly follow, 2, 0.1, false, EXCITE",
    "excitatory neurons fall with their neighbours, -0.4, -0.4, true, INHIBIT", "a whole area falls, -0.9, , false, INHIBIT"})
  void shouldTakeTheDirectionFromTheRatesUnlessTheResponseMayBeParadoxical(
      String situation, double own, @Nullable Double neighbours, boolean excitatory, @Nullable Direction expected) {
    ResponseDirection direction = direction(null, own, neighbours, excitatory);
    assertThat(direction.known()).as(situation).isEqualTo(Optional.ofNullable(expected));
    assertThat(direction.isParadoxical()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"EXCITE, -0.4, true", "INHIBIT, 0.4, true", "EXCITE, 0.4, false", "EXCITE, -0.03, false"})
  void shouldBelieveAStatedDirectionAndCallAClearOppositeResponseParadoxical(Direction stated, double own, boolean paradoxical) {
    ResponseDirection direction = direction(stated, own, own, false);
    assertThat(direction.known()).hasValue(stated);
    assertThat(direction.isParadoxical()).isEqualTo(paradoxical);
  }
}

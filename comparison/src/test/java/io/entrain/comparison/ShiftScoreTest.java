package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.files.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShiftScoreTest {
  @ParameterizedTest
  @CsvSource({"0.7, 0.9, 0.02, true, : the response follows the event.", "0.5, 0.8, 0.02, false, as it precedes a movement.",
    "0.5, 0.5, 0.02, false, does not follow the event.", "0.5, 0.5, 0.1, , does not tell", "0.8, 0.8, 0.3, , does not tell"})
  void shouldConcludeOnlyWhatTheErrorAllows(double earlier, double later, double error, @Nullable Boolean follows, String conclusion) {
    ShiftScore score = new ShiftScore("go", 200, 0.8, earlier, later, error);
    assertThat(score.follows()).isEqualTo(follows);
    assertThat(score.text()).contains(conclusion);
  }

  @Test
  void shouldBeStoredWithTheAblation() {
    Ablation ablation = new Ablation(false, 8, 0.9, 0, 0.8, List.of(new ShiftScore("go", 200, 0.8, 0.7, 0.9, 0.02)));
    assertThat(Json.read(Json.of(ablation), Ablation.class)).isEqualTo(ablation);
  }
}

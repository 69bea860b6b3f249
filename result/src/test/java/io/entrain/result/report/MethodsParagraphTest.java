package io.entrain.result.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MethodsParagraphTest {
  @Test
  void shouldCountTheFitsThatDiffer() {
    assertThat(
        MethodsParagraph.merged(List.of(List.of("all", "lasso", "weakened"), List.of("all", "means", ""), List.of("all", "means", ""))))
        .containsExactly("all", "in 1 of the 3 fits, lasso", "in 2 of the 3 fits, means", "in 1 of the 3 fits, weakened");
  }
}

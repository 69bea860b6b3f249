package io.entrain.result.figure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.training.metrics.SyntheticResults;
import io.entrain.training.metrics.TestResults;
import org.junit.jupiter.api.Test;

class TestFiguresTest {
  private static final TestResults SEVERAL = SyntheticResults.of(new int[] {0, 1, 2, 7, 20, 21}, 1, 1, false);
  private static final int[] RANKED = {11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0};

  @Test
  void shouldShowNeitherTheBestNorTheWorstNeurons() {
    assertThat(TestFigures.middleOfEachArea(RANKED, _ -> "")).containsExactly(7, 6, 5, 4);
    assertThat(TestFigures.middleOfEachArea(new int[] {1, 0}, _ -> "")).containsExactly(1, 0);
  }

  @Test
  void shouldShowAnAreaThatIsFittedBetterThanTheOther() {
    assertThat(TestFigures.middleOfEachArea(RANKED, neuron -> neuron >= 8 ? "ALM" : "M1")).containsExactly(10, 9, 4, 3);
  }

  @Test
  void shouldTakeAllNeuronsInTheOrderOfTheTest() {
    assertThat(TestFigures.positions(SEVERAL, null)).containsExactly(0, 1, 2, 3, 4, 5);
  }

  @Test
  void shouldFindNeuronsInTheRequestedOrder() {
    assertThat(TestFigures.positions(SEVERAL, new int[] {20, 0, 7})).containsExactly(4, 0, 3);
  }

  @Test
  void shouldNameMissingAndTestedNeuronsCountedFromOne() {
    assertThatThrownBy(() -> TestFigures.positions(SEVERAL, new int[] {0, 8, 9, 12}))
        .isInstanceOf(ConfigException.class)
        .hasMessage("neurons = 9:10, 13: not among the tested neurons, which are 1:3, 8, 21:22");
  }

  @Test
  void shouldRefuseAnEmptyList() {
    assertThatThrownBy(() -> TestFigures.positions(SEVERAL, new int[0])).isInstanceOf(ConfigException.class);
  }
}

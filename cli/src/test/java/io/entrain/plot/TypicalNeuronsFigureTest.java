package io.entrain.plot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TypicalNeuronsFigureTest {
  private static final int[] RANKED = {11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0};

  @Test
  void shouldShowNeitherTheBestNorTheWorstNeurons() {
    assertThat(TypicalNeuronsFigure.middleOfEachArea(RANKED, _ -> "")).containsExactly(7, 6, 5, 4);
    assertThat(TypicalNeuronsFigure.middleOfEachArea(new int[] {1, 0}, _ -> "")).containsExactly(1, 0);
  }

  @Test
  void shouldShowAnAreaThatIsFittedBetterThanTheOther() {
    assertThat(TypicalNeuronsFigure.middleOfEachArea(RANKED, neuron -> neuron >= 8 ? "ALM" : "M1")).containsExactly(10, 9, 4, 3);
  }
}

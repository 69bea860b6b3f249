package io.entrain.training.initialisation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EmbeddingTest {
  @Test
  void shouldLetTheFastestRecordedNeuronChooseFirst() {
    assertThat(Embedding.match(new double[] {9, 1, 12}, new double[] {0.5, 10, 3, 6}, 6)).containsExactly(1, 2, -1, 0, -1, -1);
  }
}

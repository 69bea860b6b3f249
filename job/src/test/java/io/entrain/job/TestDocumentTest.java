package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.training.metrics.CountCorrelations;
import org.junit.jupiter.api.Test;

class TestDocumentTest {

  @Test
  void shouldCompareSpikeCountsOnlyIfNeuronsHaveDifferentInputs() {
    assertThat(TestDocument.text(new CountCorrelations(0.25, -0.125)))
        .isEqualTo("mean 0.250 between neurons with the same plastic inputs, -0.125 between others");
    assertThat(TestDocument.text(new CountCorrelations(0.25, Double.NaN)))
        .isEqualTo("mean 0.250 between neurons with the same plastic inputs");
  }
}

package io.entrain.recordings.session;

import static java.lang.Double.NaN;
import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import org.junit.jupiter.api.Test;

/** Two units have bins of 1 s from 0 to 4 s and from 10 to 12 s. */
class BinnedRecordingTest {
  private final BinnedRecording recording = BinnedRecording.ofTrials(
      AttributeTable.ofRows(2), 1, new Segments(new int[] {0, 4}, new double[] {0, 10}), 1, 6,
      new float[] {0, 1, 0, 2, 0, 4, 0, 8, 0, 16, 0, 32});

  private double[] count(double fromS, double widthS, int bins) {
    double[] counts = new double[bins];
    recording.count(0, 1, fromS, widthS, counts);
    return counts;
  }

  @Test
  void shouldSumWholeBinsAndHaveNoDataOutsideOfItsSegments() {
    assertThat(count(-2, 2, 8)).containsExactly(NaN, 3, 12, NaN, NaN, NaN, 48, NaN);
  }

  @Test
  void shouldHaveNoDataForABinThatReachesBeyondItsSegment() {
    assertThat(count(1, 2, 2)).containsExactly(6, NaN);
  }

  @Test
  void shouldDivideBinsInProportionToTime() {
    assertThat(count(0.5, 1, 4)).containsExactly(1.5, 3, 6, NaN);
  }
}

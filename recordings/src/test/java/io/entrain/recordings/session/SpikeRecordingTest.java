package io.entrain.recordings.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpikeRecordingTest {
  private static SpikeRecording unit(double... times) {
    return new SpikeRecording(AttributeTable.ofRows(1), Trials.none(), times, new int[] {0, times.length});
  }

  private static double[] counts(SpikeRecording recording, double fromS, double binWidthS, int bins) {
    double[] counts = new double[bins];
    recording.count(0, 0, fromS, binWidthS, counts);
    return counts;
  }

  @ParameterizedTest
  @CsvSource({
    "1000, 0, 0", "1000, 0, 5.25", "1000, 0, 1.003", "1000, 0, 7.77", "30000, 0, 0.3", "30000, 0, 4.1", "25000, 0, 2.2",
    "24414.0625, 0, 0.32768", "1000, 1700000000, 1.1"
  })
  void shouldCountEqualNumbersInAllBinsIfSpikesAreRegular(double samplingHz, double originS, double startS) {
    double[] times = IntStream.range(0, (int) (10 * samplingHz)).mapToDouble(sample -> originS + sample / samplingHz).toArray();
    double binWidthS = 200 / samplingHz;
    double[] expected = new double[5];
    Arrays.fill(expected, 200);
    assertThat(counts(unit(times), originS + startS, binWidthS, 5)).containsExactly(expected);
  }

  @Test
  void shouldCountASpikeOnAnEdgeInTheBinThatBeginsThere() {
    for (int sample = 0; sample < 5000; sample++) {
      double start = sample / 1000.0;
      double[] counts = counts(unit(start + 0.06), start, 0.02, 5);
      assertThat(counts).as("start %s s", start).containsExactly(0, 0, 0, 1, 0);
    }
  }

  @Test
  void shouldNotMoveASpikeOneSampleBeforeAnEdge() {
    double[] counts = counts(unit(5.31 - 1 / 30000.0), 5.25, 0.02, 4);
    assertThat(counts).containsExactly(0, 0, 1, 0);
  }

  @Test
  void shouldFindTheFirstSpikeOfAWindowThatBeginsWithIt() {
    assertThat(unit(5.2, 5.31, 5.4).first(0, 5.25 + 3 * 0.02)).isEqualTo(1);
  }
}

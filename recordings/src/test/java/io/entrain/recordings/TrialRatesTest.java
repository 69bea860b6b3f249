package io.entrain.recordings;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.ConvertedRecording.Timing;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two trials of 100 ms, in rows of 20 ms; neuron 2 fires at 5 ms in the first one, and neuron 1 at 60 ms in both. */
class TrialRatesTest {
  private static final Offset<Double> ROUNDING = Offset.offset(1e-9);

  @TempDir
  Path directory;

  private Optional<List<double[]>> rates(AttributeTable neurons, String kernel) {
    long[][] spikes = {{TrialSpikes.pack(5, 1), TrialSpikes.pack(60, 0)}, {TrialSpikes.pack(60, 0)}};
    Path file = directory.resolve("session.h5");
    new ConvertedRecording(
        neurons, AttributeTable.ofRows(0), List.of(""), new Timing(0, 0.02, 5), List.of(new float[10]), List.of(),
        Optional.of(new TrialSpikes(100, new int[2], new int[2], new int[] {2, 1}, trial -> spikes[trial])), List.of(),
        "{\"settings\": {\"align\": \"cue\", \"smooth\": \"" + kernel + "\"}}").write(file);
    return TrialRates.of(file, ConvertedRecording.session(file).orElseThrow());
  }

  @Test
  void shouldAverageOverTrials() {
    double[] hz = rates(AttributeTable.ofRows(2), "none").orElseThrow().getFirst();
    assertThat(hz).containsExactly(new double[] {0, 25, 0, 0, 0, 0, 50, 0, 0, 0}, ROUNDING);
  }

  @Test
  void shouldCutTheKernelAtTheBeginning() {
    double[] hz = rates(AttributeTable.ofRows(2), "box:60.0ms").orElseThrow().getFirst();
    assertThat(hz[1]).isCloseTo(12.5, ROUNDING);
    assertThat(hz[3]).isCloseTo(25 / 3.0, ROUNDING);
  }

  @Test
  void shouldNotTakeNeuronsAsSilentThatWereNotObserved() {
    assertThat(rates(AttributeTable.ofRows(2).with("observed", new double[] {1, 0.5}), "none")).isEmpty();
  }
}

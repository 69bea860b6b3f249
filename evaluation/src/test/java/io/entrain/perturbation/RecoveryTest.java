package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two neurons in two tasks, and four bins of 200 ms, of which the second is perturbed. Each task is preferred by one neuron. */
class RecoveryTest {
  private static final TimeBins BINS = new TimeBins(1, new int[] {0, 200, 400, 600, 800}, 1, 2);
  private static final List<List<TrialResponse>> USUAL = trials(5, 0, 8, 8, 8);

  /** {@code preferences}: the further spikes of the preferring neuron in each bin. A third, hidden neuron always tells the task. */
  private static List<List<TrialResponse>> trials(int baseline, int... preferences) {
    return IntStream.range(0, 2).mapToObj(task -> {
      short[][] counts = Arrays.stream(preferences)
          .mapToObj(more -> new short[] {(short) (baseline + task * more), (short) (baseline + (1 - task) * more), (short) (50 * task)})
          .toArray(short[][]::new);
      return Collections.nCopies(3, new TrialResponse(counts, Map.of()));
    }).toList();
  }

  @Test
  void shouldMeasureTheDifferenceBetweenTasksWhateverTheyShare() {
    Recovery recovery = Recovery.of(BINS, USUAL, USUAL, trials(30, 0, 0, -2, 6), 2);
    assertThat(recovery.course()).extracting(Estimate::mean).containsExactly(Double.NaN, 0.0, -0.25, 0.75);
    assertThat(recovery.atEnd()).isEqualTo(new Estimate(0.75, 0));
  }

  @Test
  void shouldBeUndefinedWithOneTaskOrAPerturbationThatDoesNotEnd() {
    List<List<TrialResponse>> one = USUAL.subList(0, 1);
    assertThat(Recovery.of(BINS, one, one, one, 2).isDefined()).isFalse();
    assertThat(Recovery.of(new TimeBins(1, BINS.edges(), 1, 4), USUAL, USUAL, USUAL, 2).isDefined()).isFalse();
  }
}

package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.perturbation.Recovery.Absence;
import io.entrain.perturbation.RecoveryMeter.Draw;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two neurons in two tasks, and four bins of 200 ms, of which the second is perturbed. Each task is preferred by one neuron. */
class RecoveryMeterTest {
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

  private static RecoveryMeter meter(List<List<TrialResponse>> usual) {
    return new RecoveryMeter(BINS, usual, usual, 2, false);
  }

  @Test
  void shouldMeasureTheDifferenceBetweenTasksWhateverTheyShare() {
    Recovery recovery = meter(USUAL).of(trials(30, 0, 0, -2, 6));
    assertThat(recovery.course()).extracting(Estimate::mean).containsExactly(Double.NaN, 0.0, -0.25, 0.75);
    assertThat(recovery.atEnd()).isEqualTo(new Estimate(0.75, 0));
  }

  @Test
  void shouldBeUndefinedWithOneTaskOrAPerturbationThatDoesNotEnd() {
    List<List<TrialResponse>> one = USUAL.subList(0, 1);
    assertThat(meter(one).of(one).absence()).hasValue(Absence.NOT_APPLICABLE);
    assertThat(new RecoveryMeter(new TimeBins(1, BINS.edges(), 1, 4), USUAL, USUAL, 2, true).of(USUAL).absence())
        .hasValue(Absence.NOT_APPLICABLE);
  }

  @Test
  void shouldMeasureInTheLastPeriodInWhichTheTasksDiffer() {
    Recovery recovery = meter(trials(5, 0, 8, 8, 1)).of(trials(5, 0, 0, 4, 3));
    assertThat(List.of(recovery.atEnd().mean(), recovery.fromMs(), recovery.toMs())).containsExactly(0.5, 400.0, 600.0);
    assertThat(recovery.course().getLast().mean()).isNaN();
  }

  @Test
  void shouldSayWhyThereIsNone() {
    assertThat(meter(trials(5, 8, 8, 0, 0)).of(USUAL).absence()).hasValue(Absence.NO_DIFFERENCE);
    Recovery restored = new RecoveryMeter(BINS, USUAL, USUAL, 2, true).of(USUAL);
    assertThat(restored.absence()).hasValue(Absence.RESTORED_BY_INPUTS);
    assertThat(restored.atEnd().mean()).isNaN();
  }

  @Test
  void shouldTakeTheMeanOfDrawsAndItsErrorOverThem() {
    Recovery recovery = meter(USUAL).ofDraws(List.of(new Draw(0, trials(5, 0, 0, 0, 2)), new Draw(0, trials(5, 0, 0, 0, 6))));
    assertThat(recovery.draws()).containsExactly(0.25, 0.75);
    assertThat(recovery.atEnd()).isEqualTo(new Estimate(0.5, 0.25)).isEqualTo(recovery.course().getLast());
  }
}

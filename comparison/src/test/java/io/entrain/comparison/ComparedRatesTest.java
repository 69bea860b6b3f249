package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.recordings.SmoothingKernel;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComparedRatesTest {
  private static final ComparedRates.Bins TWO_ROWS = new ComparedRates.Bins(2, 100, SmoothingKernel.NONE);

  /** A trial of one neuron. */
  private static Trial trial(int fold, double... timesMs) {
    return new Trial(0, fold, timesMs, new int[timesMs.length]);
  }

  private static double[] recordedHz(int fold, double binMs, Trial... trials) {
    SpikeTrains model = new SpikeTrains(1, 200, List.of(trial(0)));
    return ComparedRates.of(model, new SpikeTrains(1, 200, binMs, List.of(trials)), fold, TWO_ROWS).recordedHz(0, 0);
  }

  @Test
  void shouldAverageOnlyTheHeldOutTrials() {
    assertThat(recordedHz(2, 0, trial(0, 10, 20, 30), trial(1, 50, 150), trial(1, 160))).containsExactly(5, 10);
  }

  @Test
  void shouldAverageAllTrialsIfNoneWereHeldOut() {
    assertThat(recordedHz(0, 0, trial(0, 10, 20, 30), trial(1, 150))).containsExactly(15, 5);
  }

  @Test
  void shouldDivideByTheTimeThatWasObserved() {
    Trial firstHalf = trial(0, 50).observedOnly(new double[] {0, 100});
    assertThat(recordedHz(1, 0, firstHalf, trial(0, 150))).containsExactly(5, 10);
    assertThat(recordedHz(1, 0, firstHalf)[1]).isNaN();
  }

  @Test
  void shouldShareALongBinAmongItsRows() {
    assertThat(recordedHz(1, 200, new Trial(0, 0, new double[] {100}, new int[1], new double[] {3}))).containsExactly(15, 15);
  }
}

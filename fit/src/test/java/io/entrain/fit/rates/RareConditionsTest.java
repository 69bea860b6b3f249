package io.entrain.fit.rates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains;
import io.entrain.fit.data.RateTable;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** 30 Poisson neurons in trials of 1 s. Conditions 0 and 2 have 20 trials at 10 Hz, and condition 1 has a single trial. */
class RareConditionsTest {
  private static final int NEURONS = 30;
  private static final int BINS = 20;

  private static SpikeTrains trials(int rareHz) {
    SplittableRandom random = new SplittableRandom(1);
    List<SpikeTrains.Trial> trials = new ArrayList<>();
    for (int trial = 0; trial <= 40; trial++) {
      boolean rare = trial == 40;
      double[] timesMs = random.doubles(NEURONS * (rare ? rareHz : 10L), 0, 1000).sorted().toArray();
      trials.add(new SpikeTrains.Trial(rare ? 1 : 2 * (trial % 2), 0, timesMs, random.ints(timesMs.length, 0, NEURONS).toArray()));
    }
    return new SpikeTrains(NEURONS, 1000, trials);
  }

  private static RateTable estimate(SpikeTrains trials, int conditions) {
    return new DenoisedRates(() -> trials, conditions, BINS, 50).responses(1).rates(0);
  }

  @Test
  void shouldEstimateTheOtherConditionsAsIfThereWereNoRareOne() {
    RateTable with = estimate(trials(60), 3);
    RateTable without = estimate(trials(60).select(trial -> trial.task() != 1).withTasks(task -> task / 2), 2);
    assertThat(RateTable.concatenate(List.of(with.condition(0), with.condition(2)))).usingRecursiveComparison().isEqualTo(without);
  }

  /** A smoothed trial alone has a standard deviation of about 7 Hz. */
  @Test
  void shouldKeepADifferenceOnlyAsFarAsItExceedsTheNoise() {
    assertThat(estimate(trials(10), 3).condition(1).all()).allMatch(hz -> Math.abs(hz - 10) < 5);
    assertThat(estimate(trials(60), 3).condition(1).all().average().orElseThrow()).isCloseTo(60, within(3.0));
  }

  @Test
  void shouldGiveAConditionWithoutTrainingTrialsTheMeanOfTheOthers() {
    RateTable rates = estimate(trials(60), 4);
    assertThat(rates.hz(3, 5, 7)).isCloseTo((rates.hz(0, 5, 7) + rates.hz(2, 5, 7)) / 2, within(1e-3f));
  }

  @Test
  void shouldSmoothASessionThatHasOnlySingleTrials() {
    SpikeTrains single = trials(60).select(trial -> trial.task() == 1).withTasks(_ -> 0);
    assertThat(estimate(single, 1).all().average().orElseThrow()).isCloseTo(60, within(1.0));
  }
}

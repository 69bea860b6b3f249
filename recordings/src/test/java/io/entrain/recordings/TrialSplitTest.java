package io.entrain.recordings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.Indices;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All windows last 1 s. */
class TrialSplitTest {
  private static final int TRIALS = 200;
  private static final int[] IN_TURN = IntStream.range(0, TRIALS).map(trial -> trial % 5).toArray();

  private static TrialOverlap chain(int trials, double intervalS) {
    return TrialOverlap.of(IntStream.range(0, trials).mapToObj(trial -> new double[] {trial * intervalS}).toList(), 1);
  }

  private static boolean overlap(List<double[]> startsS, int[] some, int[] others) {
    return Arrays.stream(some).mapToObj(startsS::get).anyMatch(
        one -> Arrays.stream(others).mapToObj(startsS::get)
            .anyMatch(other -> IntStream.range(0, one.length).anyMatch(clock -> Math.abs(one[clock] - other[clock]) < 0.999)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void shouldKeepTheWindowsOfPartsApartInEverySession(int sessions) {
    for (int seed = 0; seed < 20; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      double maxIntervalS = random.nextDouble(0.4, 8);
      double[] timesS = random.doubles(sessions, 0, 100).toArray();
      List<double[]> startsS = IntStream.range(0, TRIALS).mapToObj(_ -> {
        Arrays.setAll(timesS, session -> timesS[session] + random.nextDouble(0.1, maxIntervalS));
        return timesS.clone();
      }).toList();
      TrialSplit split = TrialSplit.preferring(TrialOverlap.of(startsS, 1), random.ints(TRIALS, 0, 3).toArray(), 5, IN_TURN);
      for (int part = 0; part < 5; part++) {
        TrialSplit.Fold fold = split.fold(part);
        assertThat(overlap(startsS, fold.training(), fold.validation())).isFalse();
        assertThat(overlap(startsS, split.part(part), split.part((part + 1) % 5))).isFalse();
        assertThat(fold.validation().length).isBetween(TRIALS / 8, TRIALS / 4);
        assertThat(fold.training().length).isGreaterThan(TRIALS * 2 / 3);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {1, Double.NaN})
  void shouldKeepThePreferredPartsOfWindowsThatOnlyTouchOrAreNotKnown(double intervalS) {
    TrialSplit split = TrialSplit.preferring(chain(TRIALS, intervalS), new int[TRIALS], 5, IN_TURN);
    assertThat(IntStream.range(0, TRIALS).map(split::partOf).toArray()).isEqualTo(IN_TURN);
  }

  @Test
  void shouldNotValidateWithTrialsThatOverlapTheFewOfATask() {
    int[] tasks = {0, 0, 0, 1, 1, 0, 0, 0, 0};
    TrialSplit split = TrialSplit.keeping(chain(tasks.length, 0.6), new int[] {0, 0, 0, 1, 1, 1, 1, 1, 1});
    assertThat(split.fold(0).training()).containsExactly(4, 5, 6, 7, 8);
    assertThat(split.fold(0, tasks, 2).validation()).containsExactly(0, 1);
    assertThat(split.fold(0, tasks, 2).training()).containsExactly(3, 4, 5, 6, 7, 8);
  }

  @Test
  void shouldCountHowOftenASpikeIsRepeated() {
    assertThat(chain(1000, 0.25).repetitions(Indices.all(1000))).isCloseTo(4, within(0.01));
    assertThat(chain(1000, 0.25).repetitions(new int[] {0, 2, 100, 200})).isEqualTo(1.25);
  }
}

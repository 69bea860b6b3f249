package io.entrain.fit.decoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.training.readout.HeldOutScore;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScoreSumsTest {
  private static final ScoreSums CLASSES = new ScoreSums(true, 2);

  private static ScoreSums.Jackknife score(ScoreSums measure, int trials, IntFunction<float[]> outputs, IntFunction<float[]> wanted) {
    return measure.jackknife(IntStream.range(0, trials).mapToObj(trial -> {
      double[] sums = new double[measure.size()];
      measure.add(sums, outputs.apply(trial), wanted.apply(trial), 1);
      return sums;
    }).toList());
  }

  private static float[] oneHot(boolean first) {
    return first ? new float[] {1, 0} : new float[] {0, 1};
  }

  @Test
  void shouldGiveChanceToADecoderThatAlwaysNamesTheFrequentClass() {
    assertThat(score(CLASSES, 100, _ -> oneHot(true), trial -> oneHot(trial < 90)).value()).isEqualTo(0.5);
  }

  @Test
  void shouldHaveTheBinomialErrorAndKeepItForCopiesOfAWindow() {
    ScoreSums.Jackknife window = score(CLASSES, 400, trial -> oneHot((trial < 200) == (trial % 5 > 0)), trial -> oneHot(trial < 200));
    HeldOutScore mean = ScoreSums.Jackknife.mean(List.of(window, window, window)).score(0.5);

    assertThat(mean.score()).isCloseTo(0.8, within(1e-12));
    assertThat(mean.error()).isCloseTo(Math.sqrt(0.8 * 0.2 / 400), within(2e-4));
  }

  @Test
  void shouldHaveNoScoreWithOneClassOrWithoutTrials() {
    assertThat(score(CLASSES, 10, _ -> oneHot(true), _ -> oneHot(true)).value()).isNaN();
    assertThat(score(new ScoreSums(false, 1), 0, _ -> new float[1], _ -> new float[1]).value()).isNaN();
  }

  @Test
  void shouldMeasureTheVarianceAboutTheMeanOfEachChannel() {
    ScoreSums.Jackknife score = score(
        new ScoreSums(false, 2), 10, trial -> new float[] {trial % 2, 100.5f}, trial -> new float[] {trial % 2, 100 + trial % 2});

    assertThat(score.value()).isCloseTo(0.5, within(1e-9));
  }
}

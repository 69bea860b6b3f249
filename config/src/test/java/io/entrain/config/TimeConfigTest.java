package io.entrain.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeConfigTest {
  /** A trial of 70 ms in steps of 0.1 ms, with a stimulus from 5 ms to 10 ms. */
  private static TimeConfig learningEvery(double learnEveryMs) {
    return new TimeConfig(0.1, 5, 10, 60, learnEveryMs, 8, 6, 0.7, 0, 0);
  }

  /** The steps of a trial in which the weights are updated. */
  private static int[] updates(TimeConfig time) {
    return IntStream.iterate(time.nextUpdate(0), step -> step <= time.steps(), time::nextUpdate).toArray();
  }

  /** 0.3 / 0.1 and 0.7 / 0.1 are slightly less than 3 and 7. */
  @Test
  void shouldRoundDurationsToTheNearestStep() {
    TimeConfig time = learningEvery(5);
    assertThat(time.steps(0.3)).isEqualTo(3);
    assertThat(time.delaySteps()).isEqualTo(7);
    assertThat(time.steps()).isEqualTo(700);
  }

  @Test
  void shouldUpdateWeightsAtMultiplesOfTheIntervalAfterTheStimulus() {
    assertThat(updates(learningEvery(15))).containsExactly(150, 300, 450, 600);
    assertThat(updates(learningEvery(10))).containsExactly(200, 300, 400, 500, 600, 700);
  }

  @ParameterizedTest
  @CsvSource({"0.1", "0.5", "2.5", "5", "7.5", "15"})
  void shouldHaveOneTargetRowForEachUpdate(double learnEveryMs) {
    TimeConfig time = learningEvery(learnEveryMs);
    assertThat(updates(time)).hasSize(time.targetRows());
  }

  @ParameterizedTest
  @CsvSource({"0.1", "0.5", "2.5", "5", "7.5", "15"})
  void shouldUpdateTracesBeforeEveryUpdateOfTheWeights(double learnEveryMs) {
    TimeConfig time = learningEvery(learnEveryMs);
    assertThat(updates(time)).matches(steps -> IntStream.of(steps).allMatch(time::updatesWeights));
  }

  @Test
  void shouldHaveOneStimulusRowForEachStepOfTheStimulus() {
    assertThat(learningEvery(5).stimulusRows()).isEqualTo(50);
  }

  @ParameterizedTest
  @CsvSource({"0.1, 10", "0.25, 4", "1, 1", "5, 1"})
  void shouldSampleCurrentsOncePerMsOrOncePerStep(double dtMs, int steps) {
    assertThat(new TimeConfig(dtMs, 5, 10, 60, 5, 10, 5, 5, 0, 0).samplePeriod()).isEqualTo(steps);
  }

  @Test
  void shouldRepeatTheFirstRowOfFeedForwardRatesInTheLeadIn() {
    TimeConfig time = new TimeConfig(0.1, 5, 10, 60, 5, 8, 6, 0.7, 4, 0);
    assertThat(time.silentSteps()).isEqualTo(60);
    assertThat(IntStream.of(61, 100, 101, 102, 700).map(time::feedForwardRow)).containsExactly(0, 0, 0, 1, 599);
    assertThat(learningEvery(5).silentSteps()).isEqualTo(100);
  }

  @Test
  void shouldKeepFeedForwardRatesForTheirInterval() {
    TimeConfig time = new TimeConfig(0.1, 5, 10, 60, 5, 8, 6, 0.7, 4, 0.7);
    assertThat(time.feedForwardRows()).isEqualTo(86);
    assertThat(IntStream.of(61, 101, 107, 108, 700).map(time::feedForwardRow)).containsExactly(0, 0, 0, 1, 85);
  }
}

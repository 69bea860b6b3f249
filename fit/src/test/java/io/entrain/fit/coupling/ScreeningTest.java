package io.entrain.fit.coupling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Among 1000 scores, chance gives 2.7 beyond three standard errors. */
class ScreeningTest {
  private final double[] scores = new double[1000];

  @Test
  void shouldSelectClearCorrelationsOfBothSignsOnly() {
    scores[7] = -5;
    scores[3] = 4;
    scores[5] = 3;
    assertThat(Screening.candidates(scores, scores.length)).containsExactly(3, 7);
  }

  @Test
  void shouldSelectWeakCorrelationsIfTheyAreTooManyForChance() {
    Arrays.fill(scores, 0, 20, 3);
    assertThat(Screening.candidates(scores, scores.length)).containsExactly(IntStream.range(0, 20).toArray());
  }

  @Test
  void shouldShortlistTheCandidatesThatReplaceCopiesOfANeuron() {
    Arrays.setAll(scores, i -> 5 + i);
    int[] shortlist = Screening.shortlist(scores, scores.length);
    Arrays.fill(scores, 997, 1000, 0);
    assertThat(shortlist).contains(Screening.candidates(scores, scores.length));
  }

  @Test
  void shouldKeepTheStrongestIfAllNeuronsCorrelate() {
    Arrays.setAll(scores, i -> 5 + i);
    assertThat(Screening.candidates(scores, scores.length)).containsExactly(IntStream.range(800, 1000).toArray());
  }
}

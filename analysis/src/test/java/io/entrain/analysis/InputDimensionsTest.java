package io.entrain.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class InputDimensionsTest {
  private static final int ROWS = 200;
  private static final int INPUTS = 30;

  /** Activity of inputs that follow some sinusoids with random strength, with noise of this size. */
  private static double[][] activity(int patterns, double noise, long seed) {
    Random mixing = new Random(1);
    double[][] strength = new double[INPUTS][];
    for (int input = 0; input < INPUTS; input++) {
      strength[input] = mixing.doubles(patterns).map(_ -> mixing.nextGaussian()).toArray();
    }
    Random random = new Random(seed);
    double[][] activity = new double[ROWS][INPUTS];
    for (int row = 0; row < ROWS; row++) {
      for (int input = 0; input < INPUTS; input++) {
        for (int pattern = 0; pattern < patterns; pattern++) {
          activity[row][input] += strength[input][pattern] * Math.sin(2 * Math.PI * (pattern + 1) * row / ROWS);
        }
        activity[row][input] += noise * random.nextGaussian();
      }
    }
    return activity;
  }

  @Test
  void shouldCountThePatternsThatTheInputsFollow() {
    assertThat(InputDimensions.of(activity(3, 0, 2), activity(3, 0, 3))).isEqualTo(3);
  }

  /** Inputs that never fire add no dimension, but they make the inputs outnumber the rows. */
  @Test
  void shouldCountTheSameWithMoreInputsThanRows() {
    double[][] first = activity(12, 2, 2);
    double[][] second = activity(12, 2, 3);
    assertThat(InputDimensions.of(withSilentInputs(first), withSilentInputs(second))).isEqualTo(InputDimensions.of(first, second))
        .isBetween(6.0, 12.0);
  }

  private static double[][] withSilentInputs(double[][] activity) {
    return Arrays.stream(activity).map(row -> Arrays.copyOf(row, ROWS + 1)).toArray(double[][]::new);
  }

  @Test
  void shouldNotCountNoise() {
    assertThat(InputDimensions.of(activity(3, 1, 2), activity(3, 1, 3))).isEqualTo(3);
  }
}

package io.entrain.job.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.recordings.TrialArray;
import io.entrain.training.readout.ChoiceRule;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChoicesTest {
  /** Trials are separated by slashes, and have two steps. */
  private static TrialArray wanted(String text) {
    var trials = Arrays.stream(text.split("/")).map(trial -> {
      String[] numbers = trial.strip().split(" +");
      float[] values = new float[numbers.length];
      for (int i = 0; i < values.length; i++) {
        values[i] = Float.parseFloat(numbers[i]);
      }
      return values;
    }).toList();
    return new TrialArray(2, trials.getFirst().length / 2, trials);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      NaN 1 / NaN -1 / NaN NaN         | SIGN
      0 5 / -0 -5                      | SIGN
      1 -1 / -1 -1                     | NONE
      NaN 1 / NaN -1 / NaN 0.5         | NONE
      NaN 1 / NaN 0                    | NONE
      NaN 0 / NaN -1                   | NONE
      NaN NaN 1 0 / NaN NaN 0 1        | LARGEST
      0.2 0.2 1 0 / 0.2 0.2 0 1        | LARGEST
      1 0 0 1 / 1 0 1 0                | NONE
      NaN NaN 0.6 0.8 / NaN NaN 1 0.1  | NONE
      """)
  void shouldSeeAChoiceOnlyIfEachTrialAsksForOneAlternative(String outputs, ChoiceRule rule) {
    assertThat(Choices.rule(null, wanted(outputs))).isEqualTo(rule);
  }

  @Test
  void shouldTakeAGivenRuleThatSuitsTheChannels() {
    assertThat(Choices.rule("sign", wanted("NaN 0.3 / NaN -1"))).isEqualTo(ChoiceRule.SIGN);
    assertThatThrownBy(() -> Choices.rule("largest", wanted("NaN 1 / NaN -1"))).hasMessageContaining("needs several channels");
    assertThatThrownBy(() -> Choices.rule("sign", wanted("0 0 1 0 / 0 0 0 1"))).hasMessageContaining("needs one channel");
  }

  @ParameterizedTest
  @CsvSource({"sign, NaN 1 / NaN 2", "sign, NaN 0 / NaN 1", "largest, 5 1 5 0 / 5 0 5 1"})
  void shouldRefuseARuleByWhichAllTrialsHaveTheSameRightChoice(String rule, String outputs) {
    assertThatThrownBy(() -> Choices.rule(rule, wanted(outputs))).hasMessageContaining("the same right choice");
  }
}

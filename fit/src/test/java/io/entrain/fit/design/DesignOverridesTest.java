package io.entrain.fit.design;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.fit.method.FitSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DesignOverridesTest {
  @Test
  void shouldNotDependOnOrderOrSpelling() {
    assertThat(FitSettings.parse("max_loop_gain = 8e-1, calibration=false")).hasToString("calibration=false,max_loop_gain=0.8");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      calibraton=false  | calibration
      calibration       | calibration: must be true or false
      loops=2.5         | loops=2.5: must be a whole number above 0
      loops=0           | loops=0: must be a whole number above 0
      max_loop_gain=NaN | max_loop_gain=NaN: must be a number above 0
      hidden_clock=1.5  | hidden_clock=1.5: must be a number from 0 to 1
      loops=2,loops=3   | loops=3: this setting is given twice
      """)
  void shouldNameTheRuleThatIsBroken(String text, String message) {
    assertThatThrownBy(() -> FitSettings.parse(text)).isInstanceOf(ConfigException.class)
        .hasMessageContainingAll(message, DesignOverrides.PROPERTY);
  }

  @Test
  void shouldRefuseAnyTextOrReadItsOwnFormOfItAgain() {
    List<String> words = List.of("loops=", "regression=", "coupled_penalty=", "false", "1", "0", ".", "e", "-", ",", "=", " ");
    SplittableRandom random = new SplittableRandom(1);
    List<DesignOverrides> accepted = new ArrayList<>();
    for (int i = 0; i < 3000; i++) {
      String text = random.ints(random.nextInt(2, 6), 0, words.size()).mapToObj(words::get).collect(Collectors.joining());
      try {
        accepted.add(FitSettings.parse(text));
      } catch (ConfigException e) {
        assertThat(e).hasMessageContaining(DesignOverrides.PROPERTY);
      }
    }
    assertThat(accepted).hasSizeGreaterThan(10).allMatch(overrides -> FitSettings.parse(overrides.toString()).equals(overrides));
  }
}

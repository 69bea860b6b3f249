package io.entrain.job.variant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CombinationTest {
  private static List<String> names(SweptParameter... parameters) {
    return Combination.of(List.of(parameters)).stream().map(Combination::name).toList();
  }

  private static SweptParameter swept(String text) {
    return SweptParameter.parse(text, "--set");
  }

  @Test
  void shouldCombineAllValuesWithTheSeedLast() {
    assertThat(names(SweptParameter.seeds(2), swept("K = 5, 6"))).containsExactly("K=5,seed=1", "K=5,seed=2", "K=6,seed=1", "K=6,seed=2");
  }

  @Test
  void shouldHaveSeed1IfNoneIsGiven() {
    assertThat(names(swept("K = 5"))).containsExactly("K=5,seed=1");
    assertThat(names()).containsExactly("seed=1");
  }

  @Test
  void shouldTakeGivenSeeds() {
    assertThat(names(swept("seed = 7, 9"))).containsExactly("seed=7", "seed=9");
  }

  @Test
  void shouldRefuseAParameterThatIsGivenTwice() {
    assertThatThrownBy(() -> names(swept("K = 5"), swept("K = 6"))).isInstanceOf(ConfigException.class)
        .hasMessage("K: is given twice; separate its values by commas: K = VALUE, VALUE");
  }

  @Test
  void shouldHaveNamesThatFileSystemsPermit() {
    SweptParameter[] many =
        IntStream.range(0, 30).mapToObj(i -> swept("targets.args.parameter" + i + " = 1, 2")).limit(10).toArray(SweptParameter[]::new);
    assertThat(names(many)).allMatch(name -> name.length() <= 255).doesNotHaveDuplicates();
  }
}

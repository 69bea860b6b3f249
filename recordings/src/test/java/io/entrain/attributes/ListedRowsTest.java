package io.entrain.attributes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListedRowsTest {
  @Test
  void shouldChooseTheRowsOfAnyList() {
    SplittableRandom random = new SplittableRandom(1);
    for (int example = 0; example < 200; example++) {
      boolean[] expected = new boolean[random.nextInt(1, 50)];
      StringJoiner list = new StringJoiner(",", "rows ", random.nextBoolean() ? "" : " of " + expected.length);
      for (int part = random.nextInt(4); part >= 0; part--) {
        int first = random.nextInt(expected.length);
        int last = random.nextInt(first, expected.length);
        list.add(first == last ? String.valueOf(first + 1) : (first + 1) + ":" + (last + 1));
        IntStream.rangeClosed(first, last).forEach(row -> expected[row] = true);
      }
      assertThat(AttributeTable.ofRows(expected.length).matching("--excitatory", list.toString())).as("%s", list).isEqualTo(expected);
    }
  }

  @Test
  void shouldReadTheListOfALargeNetwork() {
    String odd = IntStream.range(0, 50_000).mapToObj(pair -> String.valueOf(2 * pair + 1)).collect(Collectors.joining(","));
    assertThat(AttributeTable.ofRows(100_000).rowsMatching("--excitatory", "rows " + odd)).hasSize(50_000).endsWith(99_998);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rows 0", "rows 11", "rows 5:4", "rows 1 of 9", "rows 1,", "rows 1:2:3", "rows 99999999999"})
  void shouldRefuseOtherRows(String list) {
    assertThatThrownBy(() -> AttributeTable.ofRows(10).matching("--excitatory", list)).isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("--excitatory");
  }
}

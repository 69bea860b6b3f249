package io.entrain.config.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConditionTest {
  private static final Row ROW =
      new Row(Map.of("area", "ALM", "depth", "520.5", "type", "", "id", "12", "ok", "True", "hit", "1", "early", "no", "late", "0"));

  private static final String LONG_ID = "720575940600000010";

  private record Row(Map<String, String> cells) implements Condition.Columns {
    @Override
    public List<String> columns() {
      return List.copyOf(cells.keySet());
    }

    @Override
    public boolean has(String column) {
      return cells.containsKey(column);
    }

    @Override
    public boolean isBoolean(String column) {
      return Condition.isTruthValue(cells.get(column));
    }
  }

  private static boolean test(String condition) throws ValueException {
    return Condition.parse(condition, ROW).test(ROW.cells()::get);
  }

  @Test
  void shouldTellLongNumbersApart() throws ValueException {
    Row row = new Row(Map.of("id", LONG_ID));
    assertThat(Condition.parse("id == " + LONG_ID, row).test(row.cells()::get)).isTrue();
    assertThat(Condition.parse("id == 720575940600000011", row).test(row.cells()::get)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "area == \"ALM\"", "area == 'ALM' && depth > 500", "depth > 500 and not (area == 'VISp')", "area != 'ALM' || id == 12.0",
        "!(id < 12) && id <= 12", "id == '12'", "type == ''", "type != 3", "-1 < id", "area=='x' or area=='y' or depth>=5.205e2"
      })
  void shouldBeTrue(String condition) throws ValueException {
    assertThat(test(condition)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"area == 'alm'", "type > 0", "type <= 0", "type == 0", "area == 'ALM' && id == 1", "not id == 12"})
  void shouldBeFalse(String condition) throws ValueException {
    assertThat(test(condition)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ok", "hit", "not early", "!late", "ok == true", "ok == 'true'", "ok == 1", "hit == true", "hit == \"yes\"", "early == false",
        "late != true", "ok and hit and not (early or late)", "ok == hit"
      })
  void shouldTakeColumnsOfTruthValuesAsConditions(String condition) throws ValueException {
    assertThat(test(condition)).isTrue();
  }

  @Test
  void shouldExplainMistakes() {
    assertThatThrownBy(() -> test("area == ALM")).hasMessageStartingWith("at character 9: 'ALM' is not a column")
        .hasMessageEndingWith("texts need quotation marks");
    assertThatThrownBy(() -> test("area")).hasMessageContaining("at the end: a comparison is missing");
    assertThatThrownBy(() -> test("area=ALM")).hasMessageEndingWith("did you mean \"area == 'ALM'\"?");
    assertThatThrownBy(() -> test("area = 'a=b' or depth=-1.5 or depth <= 3"))
        .hasMessageEndingWith("did you mean \"area == 'a=b' or depth == -1.5 or depth <= 3\"?");
    assertThatThrownBy(() -> test("area == 'ALM")).hasMessage("at character 9: the closing quotation mark is missing");
    assertThatThrownBy(() -> test("(id == 1")).hasMessage("at the end: ')' is missing");
    assertThatThrownBy(() -> test("area < 'ALM'")).hasMessageContaining("only be compared with == and !=");
    assertThatThrownBy(() -> test("id == 1 id")).hasMessageContaining("unexpected 'i'");
    assertThatThrownBy(() -> test("!".repeat(1000) + "id == 1")).hasMessageContaining("nested too deeply");
  }
}

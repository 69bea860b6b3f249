package io.entrain.config.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

    @Override
    public List<String> texts(String column) {
      return List.of(cells.get(column));
    }

    boolean satisfies(String condition) throws ValueException {
      return Condition.parseForPart(condition, this).test(cells::get);
    }
  }

  private static boolean test(String condition) throws ValueException {
    return Condition.parseForPart(condition, ROW).test(ROW.cells()::get);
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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-depth > 500", "-depth == 600", "not -depth < 0", "depth == -600 and -true < 0", "ok > 0", "-ok < 0", "snr > 5", "-snr < -5",
        "id > " + LONG_ID, "-id < -" + LONG_ID, "-gap != -gap", "big == 1000000000000000000"
      })
  void shouldComputeWithSignsTruthValuesAndLargeNumbers(String condition) throws ValueException {
    Row row = new Row(Map.of("depth", "-600", "ok", "True", "snr", "inf", "id", "720575940600000011", "gap", "", "big", "1e18"));
    assertThat(row.satisfies(condition)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"520,5", "500 um", "<0.1"})
  void shouldRefuseToOrderMisspeltNumbers(String cell) {
    assertThatThrownBy(() -> new Row(Map.of("depth", cell)).satisfies("depth > 0")).hasMessageContaining("has the cell '" + cell + "'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-ok", "-area == 'ALM'", "--id > 0", "id - 1 > 0", "id > 1 -1", "0 < id < 5", "2 * id > 1", "id > 1 & ok"})
  void shouldRefuseWhatItCannotCompute(String condition) {
    assertThatThrownBy(() -> test(condition)).isInstanceOf(ValueException.class);
  }

  @Test
  void shouldTakeThousandsOfAlternatives() throws ValueException {
    assertThat(test(IntStream.range(0, 20_000).mapToObj(i -> "id == " + (20_000 - i)).collect(Collectors.joining(" || ")))).isTrue();
  }

  /** A random part of a condition with its value, which Java has computed. */
  private record Term<T>(String text, T value) {}

  private static String any(SplittableRandom random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** {@code cells}: the values of the columns x0, x1 and so on. */
  private static Term<Double> operand(SplittableRandom random, double[] cells) {
    int column = random.nextInt(cells.length);
    double number = random.nextInt(5) / 2.0;
    Term<Double> plain = random.nextBoolean()
        ? new Term<>("x" + column, cells[column])
        : new Term<>(any(random, "" + number, Math.round(10 * number) + "e-1"), number);
    return random.nextBoolean() ? plain : new Term<>(any(random, "-", "- ") + plain.text, -plain.value);
  }

  private static Term<Boolean> comparison(SplittableRandom random, double[] cells) {
    Term<Double> left = operand(random, cells);
    Term<Double> right = operand(random, cells);
    String operator = any(random, "==", "!=", "<", "<=", ">", ">=");
    double a = left.value;
    double b = right.value;
    boolean equal = a == b || !left.text.startsWith("-") && left.text.equals(right.text);
    return new Term<>(left.text + any(random, "", " ") + operator + any(random, "", " ") + right.text, switch (operator) {
      case "==" -> equal;
      case "!=" -> !equal;
      case "<" -> a < b;
      case "<=" -> a <= b;
      case ">" -> a > b;
      default -> a >= b;
    });
  }

  /** Level 0 joins with "or", level 1 with "and", and level 2 negates; the next three are the same inside of parentheses. */
  private static Term<Boolean> condition(SplittableRandom random, double[] cells, int level) {
    if (level % 3 == 2) {
      boolean nested = level < 8 && random.nextInt(3) == 0;
      Term<Boolean> inner = nested ? condition(random, cells, level + 1) : comparison(random, cells);
      String text = nested ? "(" + inner.text + ")" : inner.text;
      return random.nextBoolean() ? new Term<>(text, inner.value) : new Term<>(any(random, "!", "not ") + text, !inner.value);
    }
    Term<Boolean> term = condition(random, cells, level + 1);
    while (random.nextInt(3) == 0) {
      Term<Boolean> next = condition(random, cells, level + 1);
      term = level % 3 == 0
          ? new Term<>(term.text + any(random, "||", " or ") + next.text, term.value || next.value)
          : new Term<>(term.text + any(random, "&&", " and ") + next.text, term.value && next.value);
    }
    return term;
  }

  @Test
  void shouldAgreeWithJavaOnRandomConditions() throws ValueException {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 3000; i++) {
      double[] cells = {random.nextInt(-4, 5) / 2.0, random.nextInt(-2, 3), Double.NaN};
      Row row = new Row(Map.of("x0", "" + cells[0], "x1", "" + (int) cells[1], "x2", any(random, "", "NaN", "none")));
      Term<Boolean> condition = condition(random, cells, 0);
      assertThat(row.satisfies(condition.text)).as("%s in %s", condition.text, row).isEqualTo(condition.value);
    }
  }

  @Test
  void shouldComputeOrRefuseAConditionWithARandomCharacter() {
    SplittableRandom random = new SplittableRandom(2);
    Row row = new Row(Map.of("x0", "1", "x1", "-2.5"));
    for (int i = 0; i < 3000; i++) {
      StringBuilder text = new StringBuilder(condition(random, new double[2], 0).text);
      text.insert(random.nextInt(text.length() + 1), any(random, "-+.e()'\"!=<&|$\\ 9".split("")));
      Throwable failure = catchThrowable(() -> row.satisfies(text.toString()));
      assertThat(failure == null || failure instanceof ValueException).as("%s: %s", text, failure).isTrue();
    }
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

  @ParameterizedTest
  @ValueSource(strings = {"outcome != 'Error'", "'Error' == outcome", "n > 1 or not (outcome == 'error' || outcome == \"Error\")"})
  void shouldRefuseATextThatNoRowHas(String condition) {
    assertThatThrownBy(() -> Condition.parse(condition, new Row(Map.of("outcome", "error", "n", "2"))))
        .hasMessage("no row has 'Error' in outcome; its values are 'error'");
  }

  @Test
  void shouldFindATextWhoseAccentIsASeparateCharacter() throws ValueException {
    Row row = new Row(Map.of("outcome", "Cafe\u0301"));
    assertThat(Condition.parse("outcome == 'Caf\u00E9'", row).test(row.cells()::get)).isTrue();
  }

  @Test
  void shouldRefuseANumberForAColumnOfWords() {
    assertThatThrownBy(() -> Condition.parse("correct != false", new Row(Map.of("correct", "F"))))
        .hasMessage("no row has a number or a truth value in correct; its values are 'F'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"outcome != ''", "n != 7", "n == '2'", "hit == 'true'", "outcome != hit", "empty != 1"})
  void shouldAcceptAComparisonThatNeedsNoUnknownText(String condition) throws ValueException {
    Row row = new Row(Map.of("outcome", "error", "n", "2.0", "hit", "True", "empty", ""));
    assertThat(Condition.parse(condition, row).test(row.cells()::get)).isTrue();
  }
}

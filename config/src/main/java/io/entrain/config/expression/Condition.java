package io.entrain.config.expression;

import io.entrain.config.UnknownColumnException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A condition on the columns of a table, such as {@code area == "ALM" && depth > 500}. Comparisons are {@code == != < <= > >=}; they are
 * combined with {@code && || !} or {@code and or not}, and with parentheses. A value in quotation marks is compared as a text, so that
 * {@code '3.1'} and {@code '3.10'} differ. A cell that is not a number differs from every number, and is neither below nor above it. A
 * column of truth values is a condition by itself, as in {@code not correct}; {@code true}, {@code yes} and 1 are the same in all letter
 * cases, and so are {@code false}, {@code no} and 0. A minus sign negates a number or a column; there is no other arithmetic.
 *
 * <p>No library reads this syntax: JEXL takes {@code not area == 'M1'} for {@code (not area) == 'M1'}, and Spring's expressions, EvalEx and
 * JSqlParser refuse it.
 */
public final class Condition {
  /**
   * The cell of a column that does not apply to a row. As with NULL in SQL, neither a comparison with it nor the negation of one holds.
   */
  public static final String NOT_APPLICABLE = "\0";

  private static final int MAX_DEPTH = 100;
  private static final Pattern ZERO_FRACTION = Pattern.compile("^(-?\\d+)\\.0+$");
  /** Single precision keeps all decimal numbers with this many digits apart. */
  private static final MathContext SINGLE_PRECISION = new MathContext(6);

  /** Whole numbers from this one on may differ although they are the same as {@code double}. */
  private static final double EXACT = 1L << 53;

  private static final Pattern INFINITY = Pattern.compile("(?i)[+-]?inf(inity)?");

  /** A text in quotation marks, which stays as it is, or a single equals sign with the bare word after it. */
  private static final Pattern ASSIGNMENT = Pattern.compile("'[^']*'|\\s*(?<![=!<>])=(?!=)\\s*([\\p{L}\\d_.+/-]*)");

  private final String expression;
  private final ExpressionScanner scanner;
  private final Columns columns;
  private int depth;
  /** Whether the part that is being parsed stands under an odd number of negations. */
  private boolean negated;
  /** The columns of the comparison that is being parsed. */
  private final List<String> compared = new ArrayList<>();
  /** The columns that were found to have no misspelt numbers. */
  private final Set<String> numeric = new HashSet<>();
  private final List<ComparedValue> values = new ArrayList<>();

  /** The columns of a table. */
  public interface Columns {
    List<String> columns();

    boolean has(String column);

    /** Whether a column that exists consists of truth values; see {@link #isTruthValue}. */
    boolean isBoolean(String column);

    /** The cells of a column that exists. */
    List<String> texts(String column);
  }

  /** A table without rows, in which every name is a column. */
  private record AnyColumns() implements Columns {
    @Override
    public List<String> columns() {
      return List.of();
    }

    @Override
    public boolean has(String column) {
      return !column.equals("true") && !column.equals("false");
    }

    @Override
    public boolean isBoolean(String column) {
      return true;
    }

    @Override
    public List<String> texts(String column) {
      return List.of();
    }
  }

  /** One side of a comparison. */
  private sealed interface Operand {
    /** A number as written, because those of units can have more digits than a {@code double}. */
    record Numeral(String value) implements Operand {}

    record Text(String value) implements Operand {}

    record Column(String name) implements Operand {}

    /** A column with a minus sign before it. */
    record Negated(String name) implements Operand {}

    /** The value in a row, as text. {@code row} returns the cell of a column. */
    default String in(UnaryOperator<String> row) {
      return switch (this) {
        case Numeral(String value) -> value;
        case Text(String value) -> value;
        case Column(String name) -> row.apply(name);
        case Negated(String name) -> negative(row.apply(name));
      };
    }
  }

  private Condition(String text, Columns columns) {
    expression = text;
    scanner = new ExpressionScanner(text);
    this.columns = columns;
  }

  /**
   * Parses a condition. The result tests a row, given as a function from the name of a column to its cell.
   *
   * @throws ValueException if the text is not a condition on these columns, or compares one with a text that no row has
   */
  public static Predicate<UnaryOperator<String>> parse(String text, Columns columns) throws ValueException {
    Predicate<UnaryOperator<String>> test = parseForPart(text, columns);
    requireKnownValues(text, columns);
    return test;
  }

  /** As {@link #parse}, for some rows of a table, which may lack a text that others have. */
  public static Predicate<UnaryOperator<String>> parseForPart(String text, Columns columns) throws ValueException {
    return new Condition(text, columns).whole();
  }

  /** Refuses a comparison with a value that no row has. Other mistakes, such as an unknown column, are left to parsing. */
  public static void requireKnownValues(String text, Columns columns) throws ValueException {
    for (ComparedValue value : comparedValues(text)) {
      if (columns.has(value.column())) {
        value.requireIn(columns.texts(value.column()));
      }
    }
  }

  /** The values that a condition compares with columns by {@code ==} or {@code !=}; those before its first mistake if it has one. */
  public static List<ComparedValue> comparedValues(String text) {
    Condition condition = new Condition(text, new AnyColumns());
    try {
      condition.whole();
    } catch (ValueException _) {
      // parsing it with the real columns gives a better message
    }
    return condition.values;
  }

  private Predicate<UnaryOperator<String>> whole() throws ValueException {
    Predicate<UnaryOperator<String>> test = either();
    if (!scanner.atEnd()) {
      throw scanner.unexpected();
    }
    return test;
  }

  /** The number in a cell; NaN if it contains something else. */
  public static double number(String cell) {
    if (cell.isEmpty() || Character.isLetter(cell.charAt(cell.length() - 1))) {
      return Double.NaN;
    }
    try {
      return Double.parseDouble(cell);
    } catch (NumberFormatException _) {
      return Double.NaN;
    }
  }

  /** Returns 3 for 3.0, as programs write whole numbers beside missing ones. Other texts stay as they are. */
  public static String withoutZeroFraction(String cell) {
    return ZERO_FRACTION.matcher(cell).replaceFirst("$1");
  }

  /** Returns 0.1 for 0.10000000149011612, its value in single precision. Numbers that are no such rounded decimals stay as they are. */
  public static double asTyped(double number) {
    if (number != (float) number || number == Math.rint(number)) {
      return number;
    }
    double decimal = BigDecimal.valueOf(number).round(SINGLE_PRECISION).doubleValue();
    return (float) decimal == number ? decimal : number;
  }

  /** Whether a cell says that something is true or false. */
  public static boolean isTruthValue(String cell) {
    double value = numberOrTruth(cell);
    return value == 0 || value == 1;
  }

  /** As {@link #number}; 1 for true and 0 for false. */
  public static double numberOrTruth(String cell) {
    return switch (cell.toLowerCase(Locale.ROOT)) {
      case "true", "yes" -> 1;
      case "false", "no" -> 0;
      default -> number(cell);
    };
  }

  private Predicate<UnaryOperator<String>> either() throws ValueException {
    List<Predicate<UnaryOperator<String>>> tests = new ArrayList<>();
    do {
      tests.add(both());
    } while (scanner.take("||") || scanner.takeWord("or"));
    return tests.size() == 1 ? tests.getFirst() : row -> tests.stream().anyMatch(test -> test.test(row));
  }

  private Predicate<UnaryOperator<String>> both() throws ValueException {
    List<Predicate<UnaryOperator<String>>> tests = new ArrayList<>();
    do {
      tests.add(single());
    } while (scanner.take("&&") || scanner.takeWord("and"));
    return tests.size() == 1 ? tests.getFirst() : row -> tests.stream().allMatch(test -> test.test(row));
  }

  private Predicate<UnaryOperator<String>> single() throws ValueException {
    if (++depth > MAX_DEPTH) {
      throw scanner.error("nested too deeply", scanner.position());
    }
    try {
      if (scanner.take('!') || scanner.takeWord("not")) {
        negated = !negated;
        Predicate<UnaryOperator<String>> test = single().negate();
        negated = !negated;
        return test;
      }
      if (scanner.take('(')) {
        Predicate<UnaryOperator<String>> test = either();
        scanner.require(')');
        return test;
      }
      return applicableComparison();
    } finally {
      depth--;
    }
  }

  /** A comparison that does not apply gets the value which is false after all negations around it. */
  private Predicate<UnaryOperator<String>> applicableComparison() throws ValueException {
    compared.clear();
    Predicate<UnaryOperator<String>> test = comparison();
    for (String column : compared) {
      Predicate<UnaryOperator<String>> notApplicable = row -> NOT_APPLICABLE.equals(row.apply(column));
      test = negated ? test.or(notApplicable) : test.and(notApplicable.negate());
    }
    return test;
  }

  private Predicate<UnaryOperator<String>> comparison() throws ValueException {
    Operand left = operand();
    int position = scanner.position();
    if (scanner.take("==")) {
      return equality(left, operand(), position);
    } else if (scanner.take("!=")) {
      return equality(left, operand(), position).negate();
    } else if (scanner.take("<=")) {
      return order(left, operand(), position, sign -> sign <= 0);
    } else if (scanner.take(">=")) {
      return order(left, operand(), position, sign -> sign >= 0);
    } else if (scanner.take("<")) {
      return order(left, operand(), position, sign -> sign < 0);
    } else if (scanner.take(">")) {
      return order(left, operand(), position, sign -> sign > 0);
    } else if (left instanceof Operand.Column(String name) && columns.isBoolean(name)) {
      return row -> numberOrTruth(row.apply(name)) == 1;
    }
    boolean quotable = expression.matches("[^\\p{C}\"]{1,80}");
    String advice = scanner.take('=') && quotable ? "; did you mean \"" + withComparisons() + "\"?" : "";
    throw scanner.error("a comparison is missing: == != < <= > >=" + advice, position);
  }

  /** The expression with {@code area == 'A'} in place of {@code area=A}. */
  private String withComparisons() {
    return ASSIGNMENT.matcher(expression).replaceAll(found -> {
      String value = found.group(1);
      if (value == null) {
        return Matcher.quoteReplacement(found.group());
      }
      boolean isText = !value.isEmpty() && !columns.has(value) && Double.isNaN(numberOrTruth(value));
      return " == " + (isText ? "'" + value + "'" : value);
    });
  }

  private Predicate<UnaryOperator<String>> equality(Operand left, Operand right, int position) throws ValueException {
    boolean quoted = left instanceof Operand.Text || right instanceof Operand.Text;
    if (left instanceof Operand.Negated || right instanceof Operand.Negated) {
      return order(left, right, position, sign -> sign == 0);
    }
    if (compared.size() == 1) {
      values.add(new ComparedValue(compared.getFirst(), (left instanceof Operand.Column ? right : left).in(_ -> ""), quoted));
    }
    return row -> areEqual(left.in(row), right.in(row), quoted);
  }

  /** {@code quoted}: whether one of the values is in quotation marks. */
  static boolean areEqual(String a, String b, boolean quoted) {
    if (quoted && !Double.isNaN(number(a) + number(b))) {
      return withoutZeroFraction(a).equals(withoutZeroFraction(b));
    }
    return composed(a).equals(composed(b)) || compare(a, b) == 0;
  }

  /** macOS writes a letter and its accent as two characters, which look like the one that a user types. */
  private static String composed(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFC);
  }

  /** {@code holds}: tests the result of {@link #compare}. */
  private Predicate<UnaryOperator<String>> order(Operand left, Operand right, int position, DoublePredicate holds) throws ValueException {
    if (left instanceof Operand.Text || right instanceof Operand.Text) {
      throw scanner.error("a text can only be compared with == and !=, and without a minus sign", position);
    }
    for (String column : compared) {
      requireNumbers(column, position);
    }
    return row -> holds.test(compare(left.in(row), right.in(row)));
  }

  /** A cell such as {@code 520,5} or {@code 500 um} stands for a number, so its row must not be left out silently. */
  private void requireNumbers(String column, int position) throws ValueException {
    if (!numeric.add(column)) {
      return;
    }
    for (String cell : columns.texts(column)) {
      if (Double.isNaN(number(cell)) && cell.chars().anyMatch(Character::isDigit)) {
        throw scanner.error(
            "%s is compared as a number, but has the cell '%.40s'; write numbers with a decimal point and without a unit"
                .formatted(column, cell.replaceAll("\\p{C}", "?")),
            position);
      }
    }
  }

  /** Compares two values as numbers. Returns -1, 0 or 1, and NaN if either is not a number. */
  private static double compare(String left, String right) {
    double a = asTyped(value(left));
    double b = asTyped(value(right));
    if (a != b) {
      return Math.signum(a - b);
    }
    try {
      return Math.abs(a) < EXACT || Double.isInfinite(a) ? 0 : new BigDecimal(left.strip()).compareTo(new BigDecimal(right.strip()));
    } catch (NumberFormatException _) {
      return 0; // a hexadecimal number, which is exact
    }
  }

  /** As {@link #numberOrTruth}, and also for infinity as programs write it. */
  static double value(String cell) {
    if (INFINITY.matcher(cell).matches()) {
      return cell.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
    return numberOrTruth(cell);
  }

  /** The negative of a cell, with all of its digits. */
  private static String negative(String cell) {
    if (Double.isNaN(number(cell))) {
      return String.valueOf(-value(cell));
    }
    String text = cell.strip();
    return text.startsWith("-") ? text.substring(1) : "-" + text.substring(text.startsWith("+") ? 1 : 0);
  }

  private Operand operand() throws ValueException {
    String text = scanner.quoted();
    if (text != null) {
      return new Operand.Text(text);
    }
    int position = scanner.position();
    boolean negative = scanner.take('-');
    String number = scanner.number();
    if (!number.isEmpty()) {
      try {
        double value = Double.parseDouble(number);
        return new Operand.Numeral(negative && value != 0 ? "-" + number : number);
      } catch (NumberFormatException _) {
        throw scanner.error("'" + number + "' is not a number", position);
      }
    }
    String name = scanner.word();
    if (!name.isEmpty() && scanner.take('.')) {
      name += "." + scanner.word();
    }
    if (name.isEmpty()) {
      throw scanner.unexpected();
    }
    if (!columns.has(name)) {
      if (name.equals("true") || name.equals("false")) {
        return new Operand.Numeral(name.equals("false") ? "0" : negative ? "-1" : "1");
      }
      String known = columns.columns().isEmpty() ? "there are none" : "columns are " + String.join(", ", columns.columns());
      ValueException unknown = scanner.error("'" + name + "' is not a column (" + known + "); texts need quotation marks", position);
      unknown.initCause(new UnknownColumnException(name));
      throw unknown;
    }
    compared.add(name);
    return negative ? new Operand.Negated(name) : new Operand.Column(name);
  }
}

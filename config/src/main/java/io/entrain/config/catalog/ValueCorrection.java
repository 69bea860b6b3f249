package io.entrain.config.catalog;

import io.entrain.config.expression.Expression;
import io.entrain.config.expression.Term;
import io.entrain.config.expression.ValueException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Corrects values that are written as in another programming language or with other characters, such as {@code 0,1 ms}, {@code 0.1 ms;} or
 * {@code round(Int, 2*sqrt(K))}.
 *
 * @param reason what is wrong with the value as written
 * @param value the corrected value, in quotes if it needs them
 */
public record ValueCorrection(String reason, String value) {
  private static final Pattern PLAIN = Pattern.compile("[-\\w.]+(?: \\p{L}+)?");
  private static final String GROUP_SIGN = "[_,' \u2019\u00A0\u202F]";
  private static final String TYPE = "\\b(?:U?[Ii]nt|[Ff]loat)\\d*";
  private static final String NO_TYPES = "numbers have no types here";
  private static final String UNIT = "(?i)(?<=\\d|\\d )";
  private static final List<Mistake> MISTAKES =
      List.of(
          new Mistake("^[=:<>]+", "", "use a single ="),
          new Mistake(
              "(?<![\\d.,])([1-9]\\d{0,2})" + GROUP_SIGN + "(\\d{3})(?:" + GROUP_SIGN + "(\\d{3}))?(?!\\d)", "$1$2$3",
              "numbers have no thousands separator"),
          new Mistake("[\u201C\u201D\u201E\u00AB\u00BB\u2018\u2019`'\"]", "", "quotation marks must be \""),
          new Mistake(";$", "", "lines have no semicolon at the end"),
          new Mistake("\\s+(?:[%;!\\\\]|--|/\\*).*", "", "comments begin with #"),
          new Mistake("[\u2212\u2013\u2014]", "-", "the minus sign is -"),
          new Mistake("[\u00D7\u2217]|(?<!\\d)[\u00B7\u22C5]|[\u00B7\u22C5](?!\\d)", "*", "multiplication is written with *"),
          new Mistake("\u00F7", "/", "division is written with /"),
          new Mistake("(?<=\\d)[,\u00B7](?=\\d)", ".", "numbers have a decimal point"),
          new Mistake("\\$\\{?\\??([A-Za-z]\\w*)\\}?", "$1", "refer to a parameter by its name alone"),
          new Mistake("\\*\\*", "^", "powers are written with ^"),
          new Mistake("\\b(?:np|numpy|math|Math|Base)\\.", "", "functions are written without the name of a library"),
          new Mistake("(?<=\\()\\s*U?[Ii]nt\\d*\\s*,\\s*", "", NO_TYPES),
          new Mistake("^" + TYPE + "\\(([^()]*)\\)$", "$1", NO_TYPES),
          new Mistake(TYPE + "(?=\\()", "", NO_TYPES),
          new Mistake("(?<=\\d)f0\\b", "", NO_TYPES),
          new Mistake(UNIT + "(?:msecs?|milliseconds?|ms)\\b", "ms", "the unit is written ms"),
          new Mistake(UNIT + "(?:secs?|seconds?|s)\\b", "s", "the unit is written s"),
          new Mistake(UNIT + "hz\\b", "Hz", "the unit is written Hz"));

  private record Mistake(Pattern pattern, String replacement, String reason) {
    Mistake(String pattern, String replacement, String reason) {
      this(Pattern.compile(pattern), replacement, reason);
    }
  }

  /**
   * Corrects one mistake after the other until the value is valid for the parameter.
   *
   * @param spec the parameter, null: not known
   * @return empty if the value is valid as written, or cannot be corrected
   */
  public static Optional<ValueCorrection> of(@Nullable ParameterSpec spec, String written) {
    String value = written.strip();
    String reason = null;
    for (Mistake mistake : MISTAKES) {
      if (fits(spec, value)) {
        break;
      }
      String changed = mistake.pattern().matcher(value).replaceAll(mistake.replacement()).strip();
      if (!changed.equals(value)) {
        reason = reason == null ? mistake.reason() : reason;
        value = changed;
      }
    }
    if (!fits(spec, value) && fits(spec, value.toLowerCase(Locale.ROOT))) {
      reason = "the value must be in lower case";
      value = value.toLowerCase(Locale.ROOT);
    }
    return reason != null && fits(spec, value) ? Optional.of(new ValueCorrection(reason, quoted(value))) : Optional.empty();
  }

  /** The value as it must be written in a file: in quotes unless it is one word, or a number with its unit. */
  public static String quoted(String value) {
    return PLAIN.matcher(value).matches() ? value : '"' + value + '"';
  }

  private static boolean fits(@Nullable ParameterSpec spec, String value) {
    try {
      check(spec, value);
      return true;
    } catch (ValueException e) {
      return false;
    }
  }

  /**
   * Checks the form and the dimension of a value.
   *
   * @param spec the parameter, null: not known
   * @throws ValueException if the value is invalid for the parameter
   */
  public static void check(@Nullable ParameterSpec spec, String value) throws ValueException {
    if (spec == null) {
      Expression.evaluate(value, ValueCorrection::ofDimension);
      return;
    }
    ParameterKind kind = spec.kind();
    if (kind.numeric() || kind.canBeList()) {
      kind.quantity(value, Expression.evaluate(value, ValueCorrection::ofDimension));
    } else if (kind == ParameterKind.BOOLEAN) {
      require(value.equals("true") || value.equals("false"), "must be true or false");
    } else if (kind == ParameterKind.SEED) {
      require(value.matches("-?\\d+"), "must be a whole number");
    } else {
      spec.requireChoice(value);
    }
  }

  private static void require(boolean holds, String rule) throws ValueException {
    if (!holds) {
      throw new ValueException(rule);
    }
  }

  /** An arbitrary value with the dimension of the parameter; null if it has no numeric value. */
  private static @Nullable Term ofDimension(String name) {
    ParameterSpec spec = ParameterCatalog.get(name);
    return spec != null && (spec.kind().numeric() || spec.kind().canBeList()) ? spec.kind().quantity(1) : null;
  }
}

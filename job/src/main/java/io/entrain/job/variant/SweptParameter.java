package io.entrain.job.variant;

import io.entrain.config.ConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A parameter and the values that a sweep gives it.
 *
 * @param settings one for each value, in the order given
 */
public record SweptParameter(String key, List<Setting> settings) {
  private static final Pattern FORM = Pattern.compile("\\s*([\\w.]+|\"[^\"]+\")\\s*=(.*)", Pattern.DOTALL);

  public SweptParameter {
    settings = List.copyOf(settings);
  }

  /**
   * The parameters that the options of {@code entrain sweep} name.
   *
   * @param values for each parameter, its name and its values, as {@link #parse} reads them
   * @param seeds number of seeds; null: not given
   */
  public static List<SweptParameter> ofOptions(List<String> values, @Nullable Integer seeds) {
    List<SweptParameter> swept = new ArrayList<>(values.stream().map(text -> parse(text, "--set")).toList());
    if (seeds != null) {
      if (swept.stream().anyMatch(parameter -> parameter.key().equals(Setting.SEED))) {
        throw new ConfigException("--seeds %d: cannot be combined with --set %s".formatted(seeds, Setting.SEED));
      }
      swept.add(seeds(seeds));
    }
    return swept;
  }

  /** The seeds from 1 to {@code number}. */
  public static SweptParameter seeds(int number) {
    return new SweptParameter(Setting.SEED, LongStream.rangeClosed(1, number).mapToObj(Setting::seed).toList());
  }

  /**
   * Reads {@code KEY = VALUE, VALUE, ...}. Each value is written as in {@code entrain.conf}. Commas in quotes, brackets or braces belong to
   * a value.
   *
   * @param source where the text comes from, for messages, such as {@code --set}
   * @throws ConfigException if the text has another form
   */
  public static SweptParameter parse(String text, String source) {
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches()) {
      throw new ConfigException(
          "%s '%s': must be KEY = VALUE, or several values separated by commas, such as 'K = 50, 100'".formatted(source, text));
    }
    String key = matcher.group(1);
    List<Setting> settings = new ArrayList<>();
    for (String value : values(matcher.group(2))) {
      if (value.isBlank()) {
        throw new ConfigException("%s '%s': a value is missing before or after a comma".formatted(source, text));
      }
      if (FORM.matcher(value).matches()) {
        throw new ConfigException(
            "%s '%s': commas separate values of %s; set %s with another %s".formatted(source, text, key, value.strip(), source));
      }
      settings.add(Setting.parse(key + " = " + value.strip(), source));
    }
    return new SweptParameter(key, settings.stream().distinct().toList());
  }

  /** Splits a text at commas that are not in quotes, brackets or braces. */
  private static List<String> values(String text) {
    List<String> values = new ArrayList<>();
    boolean quoted = false;
    int open = 0;
    int begin = 0;
    for (int at = 0; at < text.length(); at++) {
      char sign = text.charAt(at);
      if (sign == '"' && (at == 0 || text.charAt(at - 1) != '\\')) {
        quoted = !quoted;
      } else if (!quoted) {
        open += sign == '[' || sign == '{' ? 1 : sign == ']' || sign == '}' ? -1 : 0;
        if (sign == ',' && open == 0) {
          values.add(text.substring(begin, at));
          begin = at + 1;
        }
      }
    }
    values.add(text.substring(begin));
    return values;
  }
}

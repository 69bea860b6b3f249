package io.entrain.recordings.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A name as a list of words, without differences in spelling: {@code trialStart}, {@code trial_start}, {@code Trial Start} are the same,
 * and so are {@code Trial #} and {@code trialNum}.
 *
 * @param words in lower case and singular
 * @param unitS the unit of time that the last word may be, s; NaN if it is none
 * @param marked whether the unit is in brackets, so that it cannot be a part of the name
 */
public record Spelling(List<String> words, double unitS, boolean marked) {
  private static final Pattern WORD = Pattern.compile("\\p{Lu}+(?!\\p{Ll})|\\p{Lu}?[\\p{L}\\p{M}&&[^\\p{Lu}]]+|\\d+|#");

  /** Brackets, or what {@link io.entrain.attributes.AttributeTable#columnName} makes of them. */
  private static final Pattern MARKED = Pattern.compile("[(\\[]\\s*\\S+?\\s*[)\\]]\\s*$|_\\p{L}+_+$");

  /** Different ways to write a word. */
  private static final Map<String, String> SAME =
      Map.of(
          "#", "number", "no", "number", "nr", "number", "num", "number", "idx", "index", "ind", "index", "indices", "index", "ids", "id");

  private static final Map<String, Double> UNITS =
      Map.ofEntries(
          Map.entry("s", 1.0), Map.entry("sec", 1.0), Map.entry("second", 1.0), Map.entry("ms", 1e-3), Map.entry("msec", 1e-3),
          Map.entry("millisecond", 1e-3), Map.entry("us", 1e-6), Map.entry("\u00B5s", 1e-6), Map.entry("\u03BCs", 1e-6),
          Map.entry("usec", 1e-6), Map.entry("microsecond", 1e-6));

  public Spelling {
    words = List.copyOf(words);
  }

  /** Splits a name into words. */
  public static Spelling of(String name) {
    List<String> words = new ArrayList<>();
    Matcher matcher = WORD.matcher(name);
    while (matcher.find()) {
      String word = matcher.group().toLowerCase(Locale.ROOT);
      String same = SAME.getOrDefault(word, word);
      words.add(same.length() > 3 && same.endsWith("s") && !same.endsWith("ss") ? same.substring(0, same.length() - 1) : same);
    }
    double unitS = words.size() > 1 ? UNITS.getOrDefault(words.getLast(), Double.NaN) : Double.NaN;
    return new Spelling(words, unitS, !Double.isNaN(unitS) && MARKED.matcher(name).find());
  }

  /** Whether the names are the same. A unit at the end does not matter. */
  boolean isSame(Spelling other) {
    String own = String.join("", words);
    return own.equals(other.joined()) || joined().equals(other.joined());
  }

  private String joined() {
    return String.join("", plainWords());
  }

  /** The words without the unit. */
  List<String> plainWords() {
    return hasUnit() ? words.subList(0, words.size() - 1) : words;
  }

  private boolean hasUnit() {
    return !Double.isNaN(unitS);
  }

  /** The unit of time in the name, s; empty if there is none. */
  public OptionalDouble unit() {
    return hasUnit() ? OptionalDouble.of(unitS) : OptionalDouble.empty();
  }

  /** A unit of time in seconds; empty if the text is none. */
  public static OptionalDouble unitOfTime(String text) {
    return of("time " + text).unit();
  }

  /** The unit of the times in a column, s. {@code otherwise}: the unit if the name of the column has none. */
  public static double secondsPerUnit(String column, double otherwise) {
    return of(column).unit().orElse(otherwise);
  }
}

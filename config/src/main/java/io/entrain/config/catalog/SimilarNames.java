package io.entrain.config.catalog;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Finds known names that are similar to a misspelled one. */
public final class SimilarNames {
  private static final int MAX_NAMES = 3;

  /** A shorter name is part of others by chance. */
  private static final int MIN_PART_LENGTH = 5;

  private SimilarNames() {}

  /** A suggestion to append to a message, such as {@code ", did you mean tau_plas?"}; empty if no known name is similar. */
  public static String hint(String name, Collection<String> known) {
    List<String> nearest = nearest(name, known);
    return nearest.isEmpty() ? "" : ", did you mean " + String.join(" or ", nearest) + "?";
  }

  /** The most similar names, with a distance of at most 2 and at most half the length of the name, or else those that contain it. */
  private static List<String> nearest(String name, Collection<String> known) {
    int limit = Math.min(2, name.length() / 2);
    int best = known.stream().mapToInt(candidate -> distance(name, candidate)).min().orElse(Integer.MAX_VALUE);
    return best > limit
        ? known.stream().filter(candidate -> name.length() >= MIN_PART_LENGTH && candidate.contains(name)).sorted().limit(MAX_NAMES)
            .toList()
        : known.stream()
            .filter(candidate -> distance(name, candidate) == best)
            .sorted()
            .limit(MAX_NAMES)
            .toList();
  }

  /** Levenshtein distance, ignoring case. */
  private static int distance(String first, String second) {
    String a = first.toLowerCase(Locale.ROOT);
    String b = second.toLowerCase(Locale.ROOT);
    int[] row = new int[b.length() + 1];
    Arrays.setAll(row, i -> i);
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int above = row[j];
        int change = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        row[j] = Math.min(change, Math.min(above, row[j - 1]) + 1);
        diagonal = above;
      }
    }
    return row[b.length()];
  }
}

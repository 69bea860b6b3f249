package io.entrain.conversion;

import io.entrain.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * How trials are divided into folds for cross-validation.
 *
 * @param count number of folds into which the trials of each task are divided; 1: none, or those of {@code column}
 * @param contiguous whether a fold has consecutive trials of each task; otherwise the folds are interleaved
 * @param column a column of the trials, each of whose values is a fold; null: none
 */
public record FoldRule(int count, boolean contiguous, @Nullable String column) {
  public FoldRule {
    ConfigException.requireAtLeast(1, "folds", count);
    if (column != null && (count > 1 || contiguous)) {
      throw new ConfigException(
          "--fold-column " + column + ": cannot be combined with " + (contiguous ? "--contiguous" : "--folds " + count)
              + ", because each value of the column is a fold");
    }
    if (contiguous && count == 1) {
      throw new ConfigException("--contiguous: needs at least two folds, such as --folds 5");
    }
  }

  public static FoldRule interleaved(int count) {
    return new FoldRule(count, false, null);
  }
}

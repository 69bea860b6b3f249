package io.entrain.recordings.conversion;

import io.entrain.config.ConfigException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * How trials are divided into folds for cross-validation.
 *
 * @param count number of folds into which the trials of each task are divided; 1: none, or those of {@code column}; null: the
 *     default, which is {@link #DEFAULT_COUNT} if the trials suffice
 * @param contiguous whether a fold has consecutive trials of each task; otherwise the folds are interleaved
 * @param column a column of the trials, each of whose values is a fold; null: none
 */
public record FoldRule(@Nullable Integer count, boolean contiguous, @Nullable String column) {
  public static final int DEFAULT_COUNT = 5;
  public static final FoldRule DEFAULT = new FoldRule(null, false, null);

  public FoldRule {
    if (count != null) {
      ConfigException.requireAtLeast(1, "folds", count);
    }
    if (column != null && (count != null && count > 1 || contiguous)) {
      throw new ConfigException(
          "--fold-column " + column + ": cannot be combined with " + (contiguous ? "--contiguous" : "--folds " + count)
              + ", because each value of the column is a fold");
    }
    if (contiguous && count != null && count == 1) {
      throw new ConfigException("--contiguous: needs at least two folds, such as --folds 5");
    }
  }

  public static FoldRule interleaved(int count) {
    return new FoldRule(count, false, null);
  }

  /** The number of folds that is asked for, if no column gives them. */
  int wanted() {
    return count == null ? DEFAULT_COUNT : count;
  }

  /**
   * The number of folds for tasks with these numbers of trials, if no column gives them. The default is 1 if no task has a trial for each
   * fold, or if most trials are the only one of their task.
   */
  int countFor(int[] trials) {
    boolean tooFew = Arrays.stream(trials).allMatch(own -> own < DEFAULT_COUNT)
        || 2 * Arrays.stream(trials).filter(own -> own == 1).count() > Arrays.stream(trials).sum();
    return count == null && !contiguous && tooFew ? 1 : wanted();
  }
}

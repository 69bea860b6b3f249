package io.entrain;

import io.entrain.job.variant.NetworkResult;
import io.entrain.job.variant.Setting;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * A network of a sweep, and how good it is. Measures are those of {@link TestTrials}, averaged over tasks; NaN if it is not complete.
 *
 * @param directory its data directory, for {@link Entrain#open}
 * @param settings the swept parameters and the seed, with their values
 * @param problem why it is not trained and tested; empty if it is
 * @param correlation correlation of the mean current over trials with the target, mean over neurons
 * @param explained share of the variance of the targets that the network explains
 * @param release the version of Entrain that made it; several are joined by {@code +} if it was continued after an upgrade
 */
public record SweepEntry(
    Path directory, Map<String, String> settings, String problem, double rateHz, double correlation, double explained, String release) {
  static SweepEntry of(NetworkResult result) {
    Map<String, String> settings = new LinkedHashMap<>();
    for (Setting setting : result.combination().settings()) {
      settings.put(setting.key(), setting.value());
    }
    return new SweepEntry(
        result.directory(), settings, result.reason(), result.rateHz(), result.correlation(), result.explained(), result.release());
  }

  /** Such as {@code penlambda=0.01,seed=3: explained variance 0.856}. */
  @Override
  public String toString() {
    String outcome = problem.isEmpty() ? String.format(Locale.ROOT, "explained variance %.3f", explained) : problem;
    return directory.getFileName() + ": " + outcome;
  }
}

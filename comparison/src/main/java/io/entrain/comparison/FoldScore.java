package io.entrain.comparison;

import io.entrain.perturbation.Estimate;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * The held-out score of one fit of a cross-validation. Shares are fractions of the explainable variance; NaN if they are not known.
 *
 * @param fold the fold that was held out, from 1
 * @param directory the data directory of the fit
 * @param checkpointLoop the checkpoint that was scored
 * @param weightsDigest the digest of its weights
 * @param trials the number of held-out trials
 * @param explained the share that the network explains
 * @param error its standard error, over neurons and conditions
 * @param psthBaseline the share that the PSTH of the training trials explains
 * @param determined whether the weights have passed the connectivity check
 * @param denoisedBaseline the share that the denoised estimate from the training trials explains
 * @param checked whether the connectivity check was possible
 * @param release the version of Entrain that made the fit; several are joined by {@code +} if it was continued after an upgrade
 */
public record FoldScore(
    int fold, long seed, Path directory, int checkpointLoop, String weightsDigest, int trials, double explained, double error,
    double psthBaseline, boolean determined, double denoisedBaseline, boolean checked, String release) {
  /**
   * The mean over folds and its standard error. The seeds of a fold are averaged first, because they are no independent samples of the
   * recording. Values that are not known are left out.
   */
  public static <T> Estimate overFolds(List<T> fits, ToIntFunction<T> fold, ToDoubleFunction<T> value) {
    Map<Integer, List<T>> byFold = fits.stream().collect(Collectors.groupingBy(fold::applyAsInt, TreeMap::new, Collectors.toList()));
    return Estimate.of(
        byFold.values().stream().mapToDouble(seeds -> Estimate.of(seeds.stream().mapToDouble(value).toArray()).mean()).toArray());
  }
}

package io.entrain.verdict;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.entrain.comparison.FoldScore;
import io.entrain.perturbation.Estimate;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The effect of a perturbation on one group of neurons in all fits of a cross-validation.
 *
 * @param perturbation what was changed
 * @param group as in {@link EffectVerdict}
 * @param changeHz the mean change over folds, and its standard error
 */
public record FoldEffects(String perturbation, String group, Estimate changeHz, List<InFit> fits) {
  /** The effect in the network that has not learned this fold, from 1. */
  public record InFit(int fold, long seed, Path directory, int checkpointLoop, String weightsDigest, EffectVerdict effect) {}

  /** Collects the effects of one perturbation by their groups. */
  public static List<FoldEffects> byGroup(String perturbation, List<InFit> effects) {
    return effects.stream().collect(Collectors.groupingBy(each -> each.effect.group(), LinkedHashMap::new, Collectors.toList())).entrySet()
        .stream()
        .map(
            group -> new FoldEffects(
                perturbation, group.getKey(), FoldScore.overFolds(group.getValue(), InFit::fold, each -> each.effect.changeHz()),
                group.getValue()))
        .toList();
  }

  /** Whether the effect is zero by construction in all fits. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public boolean zeroByConstruction() {
    return verdicts().stream().allMatch(EffectVerdict::zeroByConstruction);
  }

  /** The effect in each fit. */
  public List<EffectVerdict> verdicts() {
    return fits.stream().map(InFit::effect).toList();
  }
}

package io.entrain.comparison;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * The responses of a network compared with recorded ones: of one session, or of several that were compared one by one.
 *
 * @param groups the variances in the groups of trials, by their names; the scored group is the last one
 * @param folds the variances in each fold that the network has learned
 */
public record ComparedResponses(
    Comparison comparison, MeanRates rates, Optional<Variability> variability, SequencedMap<String, ResponseVariances> groups,
    Map<Integer, ResponseVariances> folds) {
  private static final int MIN_FOLDS = 3;

  /**
   * Compares a session.
   *
   * @param binMs width of the bins in which responses are compared
   * @param heldOutFold fold of the recorded trials that the network was not fitted to, from 1; 0: all trials are one group
   * @throws ConfigException if there are too few trials, bins or neurons, or if there is no such fold
   */
  public static ComparedResponses of(SpikeTrains model, SpikeTrains recorded, double binMs, int heldOutFold, Baselines baselines) {
    SpikeTrains scoredTrials = recorded.ofFold(heldOutFold);
    SpikeTrains fitted = recorded.withoutFold(heldOutFold);
    Responses all = Responses.of(model, recorded, binMs);
    Responses scored = heldOutFold == 0 ? all : all.with(scoredTrials);
    Function<SpikeTrains, ResponseVariances> variances = trials -> ResponseVariances.of(all.with(trials), Baselines.NONE, 0);
    SequencedMap<String, ResponseVariances> groups = new LinkedHashMap<>();
    if (heldOutFold > 0) {
      groups.put("fitted", variances.apply(fitted));
    }
    ResponseVariances ofScored = ResponseVariances.of(scored, baselines, heldOutFold == 0 ? 0 : fitted.trials().size());
    groups.put(heldOutFold == 0 ? "all" : VarianceShare.HELD_OUT, ofScored);
    Map<Integer, ResponseVariances> folds = new LinkedHashMap<>();
    fitted.trials().forEach(trial -> folds.computeIfAbsent(trial.fold(), fold -> variances.apply(fitted.ofFold(fold + 1))));
    return new ComparedResponses(
        Comparison.of(recorded, scored, NeuronVariances.of(ofScored, all.neurons()), spread(folds)), MeanRates.of(all),
        Variability.of(model, recorded, heldOutFold), groups, folds);
  }

  /** The comparison of a whole recording, from those of its sessions. */
  static ComparedResponses join(NeuronSets sessions, List<ComparedResponses> parts) {
    if (parts.size() == 1) {
      return parts.getFirst();
    }
    Map<Integer, ResponseVariances> folds = joinVariances(sessions, parts.stream().map(part -> part.folds).toList());
    SequencedMap<String, ResponseVariances> groups = joinVariances(sessions, parts.stream().map(part -> part.groups).toList());
    NeuronVariances variances = NeuronVariances.of(groups.lastEntry().getValue(), sessions.neurons());
    return new ComparedResponses(
        Comparison.join(sessions, parts.stream().map(part -> part.comparison).toList(), variances, spread(folds)),
        new MeanRates(sessions.join(parts, part -> part.rates.modelHz()), sessions.join(parts, part -> part.rates.recordedHz())),
        Variability.mean(parts.stream().flatMap(part -> part.variability.stream()).toList()),
        groups, folds);
  }

  private static <K> SequencedMap<K, ResponseVariances> joinVariances(
      NeuronSets sessions, List<? extends Map<K, ResponseVariances>> parts) {
    SequencedMap<K, ResponseVariances> joined = new LinkedHashMap<>();
    for (K key : parts.getFirst().keySet()) {
      joined
          .put(key, ResponseVariances.join(sessions, parts.stream().map(part -> part.getOrDefault(key, ResponseVariances.NONE)).toList()));
    }
    return joined;
  }

  /** The standard deviation over folds of the share that the network explains; NaN if there are too few. */
  private static double spread(Map<Integer, ResponseVariances> folds) {
    double[] shares = folds.values().stream().mapToDouble(fold -> fold.ofSignal(ResponseVariances.Series::byNetwork).value())
        .filter(share -> !Double.isNaN(share)).toArray();
    return shares.length < MIN_FOLDS ? Double.NaN : Math.sqrt(Vectors.scatter(shares) / (shares.length - 1));
  }

  /** The shares of each group of trials and of neurons. {@code names}: the group of each neuron, such as its role; empty: one group. */
  public List<VarianceShare> shares(List<String> names) {
    int neurons = comparison.correlation().length;
    List<String> all = names.isEmpty() ? Collections.nCopies(neurons, "all") : names;
    return groups.entrySet().stream().flatMap(group -> group.getValue().shares(group.getKey(), all, neurons).stream()).toList();
  }

  /** The shares in the scored trials only, in ascending order of the names of the groups. */
  public List<VarianceShare> scoredShares(List<String> names) {
    return groups.lastEntry().getValue().shares(groups.lastEntry().getKey(), names, comparison.correlation().length).reversed();
  }
}

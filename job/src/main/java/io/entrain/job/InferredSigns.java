package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.fit.method.FitMethod;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.request.InitSources;
import io.entrain.result.provenance.StoredDesign;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.metrics.RecordedUnits;
import java.util.Optional;
import java.util.regex.Pattern;

/** The two populations of a fitted network are no cell types, unless the user has named the excitatory units. */
final class InferredSigns {
  private static final String COLUMN = "excitatory";
  private static final Pattern IN_FILTER = Pattern.compile("(?<![\\w'\"])" + COLUMN + "\\b", Pattern.CASE_INSENSITIVE);

  private InferredSigns() {}

  /** Whether a filter expression selects by population. A column of the user with the same name takes precedence. */
  static boolean areUsedBy(String filter, AttributeTable neurons) {
    return !neurons.has(COLUMN) && IN_FILTER.matcher(filter).find();
  }

  /** Refuses a change that selects by population, if nothing has determined the populations. */
  static void requireMeaning(Change change, StoredNetwork network) {
    if (!(change instanceof InputChange) && IN_FILTER.matcher(change.condition()).find() && areUndeclared(network) && !areInferred(network)
        && areUsedBy(change.condition(), NeuronAttributes.read(network.path(), RecordedUnits.of(network.config()).allNeurons()))) {
      throw new ConfigException(
          "%s %s: the label excitatory is arbitrary in %s, because it has neither given cell types nor signs inferred from couplings; "
              .formatted(change.option(), change.condition(), network.path())
              + "select by a column of your own, such as \"type == 'exc'\"");
    }
  }

  private static boolean hasHidden(StoredNetwork network) {
    return FitMethod.of(network.config()).hasHiddenPopulation();
  }

  private static boolean isCopied(StoredNetwork network) {
    return network.config().dynamics().learning().rule().hasCopiedWeights();
  }

  private static boolean areInferred(StoredNetwork network) {
    return !hasHidden(network) && !isCopied(network) && StoredDesign.of(network).design().start().couplings();
  }

  private static boolean areUndeclared(StoredNetwork network) {
    InitSources sources = network.provenance().sources();
    boolean freeSigns = isCopied(network) && !network.config().dynamics().learning().bounds().exist();
    return (sources == null || sources.excitatory == null)
        && (hasHidden(network) || areInferred(network) || network.provenance().fit() != null || freeSigns);
  }

  /** The warning for results that tell excitatory from inhibitory neurons; empty if these are what the user has declared. */
  static Optional<Warning> warning(StoredNetwork network) {
    if (!areUndeclared(network)) {
      return Optional.empty();
    }
    String origin =
        areInferred(network) ? "They are inferred from correlations, in which interneurons often look excitatory." : "They are arbitrary.";
    String advice = FitMethod.of(network.config()).connectsRecordedUnits() ? " If you know the types, fit with `excitatory`." : "";
    return Optional.of(
        new Warning(
            Warning.Kind.COUPLINGS,
            "The labels excitatory and inhibitory of this network are not cell types. "
                + (hasHidden(network)
                    ? "All recorded neurons are called excitatory, and the hidden ones are neither."
                    : origin + advice)));
  }
}

package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.fit.method.FitMethod;
import io.entrain.provenance.InitSources;
import io.entrain.provenance.StoredDesign;
import io.entrain.provenance.StoredNetwork;
import java.util.Optional;
import java.util.regex.Pattern;

/** Warns that the two populations of a fitted network are no cell types, unless the user has named the excitatory units. */
final class InferredSigns {
  private static final String COLUMN = "excitatory";
  private static final Pattern IN_FILTER = Pattern.compile("(?<![\\w'\"])" + COLUMN + "\\b");

  private InferredSigns() {}

  /** Whether a filter expression selects by population. A column of the user with the same name takes precedence. */
  static boolean areUsedBy(String filter, AttributeTable neurons) {
    return !neurons.has(COLUMN) && IN_FILTER.matcher(filter).find();
  }

  /** The warning for results that tell excitatory from inhibitory neurons; empty if these are what the user has declared. */
  static Optional<Warning> warning(StoredNetwork network) {
    boolean hidden = FitMethod.of(network.config()).hasHiddenPopulation();
    boolean coupled = StoredDesign.of(network).design().start().couplings();
    InitSources sources = network.provenance().sources();
    if ((sources != null && sources.excitatory() != null) || !(hidden || coupled || network.provenance().fit() != null)) {
      return Optional.empty();
    }
    String origin = coupled ? "They are inferred from correlations, in which interneurons often look excitatory." : "They are arbitrary.";
    return Optional.of(
        new Warning(
            Warning.Kind.COUPLINGS,
            "The labels excitatory and inhibitory of this network are not cell types. "
                + (hidden
                    ? "All recorded neurons are called excitatory, and the hidden ones are neither."
                    : origin + " If you know the types, fit with `excitatory`.")));
  }
}

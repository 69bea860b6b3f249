package io.entrain.provenance;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.fit.FitSpec;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.design.TrialBudget;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.method.FitSettings;
import io.entrain.fit.network.CouplingOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reconstructs the design of a network that has no stored one, because a release before 0.7.0 or another command than {@code fit} has made
 * it. Such a network must train and score as it did then. Before 0.6.0, only its training and its test trials are known.
 */
public final class EarlierDesigns {
  /** The settings of release 0.6.0 that still matter after a calibration. They must not follow later defaults. */
  private static final DesignOverrides SETTINGS = FitSettings.parse(
      "loops=50,loops_after_regression=20,max_loop_gain=0.6,max_loop_gain_at_high_rates=1e300,stimulation_weights=false,"
          + "weak_response_factor=1,min_test_trials=50,max_test_trials=400,test_neuron_seconds=250000");

  private static final int LOOPS_BEFORE_DENOISING = 50;
  private static final TrialBudget TEST_TRIALS_BEFORE_DENOISING = new TrialBudget(50, 400, 50_000);

  /** Those releases stored outcomes only as warnings with these words. */
  private static final Map<CouplingOutcome, Pattern> WARNINGS = Map.of(
      CouplingOutcome.NOT_DETERMINED, Pattern.compile("the recording does not determine couplings between neurons"),
      CouplingOutcome.WEAKENED, Pattern.compile("are weakened from a loop gain"),
      CouplingOutcome.SOME_REMOVED, Pattern.compile("^the couplings .* are given up"),
      CouplingOutcome.ALL_REMOVED, Pattern.compile("^all couplings are given up"));

  private EarlierDesigns() {}

  static StoredDesign of(StoredNetwork network) {
    FitDesign design = design(network.provenance(), FitMethod.of(network.config()), NetworkTraits.of(network.directory(), false));
    return new StoredDesign(design, DesignOverrides.NONE, outcomes(warnings(network.path())));
  }

  /** The design of a network with this provenance. */
  public static FitDesign design(Provenance provenance, FitMethod method, NetworkTraits traits) {
    FitDesign design = method.design(traits, SETTINGS);
    FitSpec fit = provenance.fit();
    Provenance.Refinement planned = provenance.pilotRun();
    int loops = LOOPS_BEFORE_DENOISING;
    if (!provenance.predatesDenoising() && fit != null && planned != null) {
      loops = fit.loops() == null ? planned.loopsPerTask() : design.training().defaultLoopsPerTask();
    }
    return new FitDesign(
        design.inputs(), design.start(), design.penalties(), design.pilot(),
        new FitDesign.Training(planned == null ? loops : planned.loopsPerTask(), loops, provenance.needsLastLoop()),
        provenance.predatesDenoising() ? TEST_TRIALS_BEFORE_DENOISING : design.testTrials(), design.weakResponseFactor());
  }

  /** The outcomes that these warnings of an earlier release stand for. */
  public static Set<CouplingOutcome> outcomes(List<String> warnings) {
    return WARNINGS.entrySet().stream().filter(entry -> warnings.stream().anyMatch(entry.getValue().asPredicate())).map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private static List<String> warnings(Path directory) {
    try {
      return new ObjectMapper().readTree(directory.resolve(ProvenanceFile.FIT_SUMMARY).toFile()).path("warnings")
          .findValuesAsText("message");
    } catch (IOException _) {
      return List.of(); // the summary is missing or damaged, and the next evaluation writes it
    }
  }
}

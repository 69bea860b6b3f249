package io.entrain.result.provenance;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.config.loading.UnfinishedFit;
import io.entrain.config.upgrade.EarlierFits;
import io.entrain.files.ChecksummedJson;
import io.entrain.files.DamagedFileException;
import io.entrain.files.DataFileException;
import io.entrain.files.Json;
import io.entrain.fit.design.CommonSettings;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.request.FitSpec;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The method by which a network was fitted, and what became of its couplings, as the plan in its directory stores them. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record StoredDesign(FitDesign design, DesignOverrides designOverrides, Set<CouplingOutcome> outcomes) {
  /**
   * Reads the design of an initialised network. If none is stored, as after {@code init}, it is that of today's method.
   *
   * @throws DataFileException if the plan is damaged
   */
  public static StoredDesign of(StoredNetwork network) {
    return read(network).orElseGet(() -> new StoredDesign(defaultDesign(network), DesignOverrides.NONE, Set.of()));
  }

  /** The weights were initialised already, so the training is the one for which the targets were made. */
  private static FitDesign defaultDesign(StoredNetwork network) {
    FitSpec fit = network.provenance().fit();
    Provenance.Refinement planned = network.provenance().pilotRun();
    int usualLoops = DesignOverrides.NONE.count(CommonSettings.LOOPS);
    int plannedLoops = planned == null ? usualLoops : planned.loopsPerTask();
    FitDesign.Training training =
        new FitDesign.Training(
            plannedLoops, fit != null && fit.loops == null ? plannedLoops : usualLoops, planned != null && planned.complete());
    return FitMethod.of(network.config()).design(NetworkTraits.of(network.directory()), DesignOverrides.NONE).with(training);
  }

  /** The overrides with which a network was fitted; none if it is no fit. */
  public static DesignOverrides overridesOf(StoredNetwork network) {
    return read(network).map(StoredDesign::designOverrides).orElse(DesignOverrides.NONE);
  }

  /** Empty unless a plan describes the network. It does from the end of the calibration until another command initialises it. */
  public static Optional<StoredDesign> read(StoredNetwork network) {
    if (network.provenance().fit() == null) {
      return Optional.empty();
    }
    return readPlan(network.path().resolve(UnfinishedFit.PLAN_FILE), plan -> {
      boolean applies = plan.hasNonNull("design") && plan.at("/stages/calibration/complete").asBoolean();
      return applies ? Optional.of(Json.read(plan, StoredDesign.class)) : Optional.empty();
    });
  }

  /**
   * Parses the plan of a fit or of a cross-validation, if it exists.
   *
   * @throws DataFileException if the file is damaged
   */
  public static <T> Optional<T> readPlan(Path file, Function<JsonNode, Optional<T>> parser) {
    try {
      return ChecksummedJson.read(file).flatMap(json -> parser.apply(EarlierFits.plan(json.node())));
    } catch (DamagedFileException | IllegalArgumentException e) {
      throw new DataFileException(file, "is damaged", "restore it, or delete it and give all options again", e);
    }
  }

  /** Whether the network has begun with couplings, of which the fit has kept at least some. */
  public boolean keepsCouplings() {
    return design.start().couplings() && !outcomes.contains(CouplingOutcome.ALL_REMOVED);
  }
}

package io.entrain.fit;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.NeuronValues;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.config.loading.GivenSettings;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.network.ParameterTexts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shortens the time before the targets in a network with tiled inputs. It has no stimulus, and needs this time only to settle. */
public final class ShortLeadIn {
  /** In time constants of the plastic current. Couplings make a network settle several times as slowly as a single synapse. */
  private static final double TIME_CONSTANTS = 10;
  private static final double MIN_LEAD_IN_MS = 200;

  private ShortLeadIn() {}

  /**
   * Adds a shorter lead-in to a parameter file, unless the network settles too slowly for it, or the settings need the usual one.
   * It also lets a user set {@code stim_off} alone, since the other times then follow it.
   *
   * @param given settings that will be used with the file
   * @param directory where the file will be
   */
  public static String addTo(String parameters, GivenSettings given, Path directory, DesignOverrides overrides) {
    Optional<ExperimentConfig> usual = ParameterTexts.parse(parameters, given, directory);
    return usual.or(() -> ParameterTexts.parse(withLeadIn(parameters, MIN_LEAD_IN_MS), given, directory))
        .filter(config -> FitMethod.of(config).design(NetworkTraits.of(config, false, List.of()), overrides).start().regression())
        .flatMap(ShortLeadIn::leadInMs).filter(leadInMs -> usual.isEmpty() || leadInMs < usual.get().time().stimOffMs())
        .map(leadInMs -> withLeadIn(parameters, leadInMs))
        .filter(shorter -> ParameterTexts.parse(shorter, given, directory).isPresent()).orElse(parameters);
  }

  private static String withLeadIn(String parameters, double leadInMs) {
    return parameters + ConfigTemplate.SETTLING.text(Map.of("duration", ParameterTexts.ms(leadInMs)));
  }

  private static Optional<Double> leadInMs(ExperimentConfig config) {
    return config.dynamics().cell() instanceof LifConfig
        && config.dynamics().synapses().tauPlasMs() instanceof NeuronValues.Uniform(double tauMs)
            ? Optional.of(Math.max(MIN_LEAD_IN_MS, TIME_CONSTANTS * tauMs))
            : Optional.empty();
  }
}

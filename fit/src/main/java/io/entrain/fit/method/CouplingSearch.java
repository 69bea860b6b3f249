package io.entrain.fit.method;

import io.entrain.config.loading.GivenSettings;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.network.ParameterTexts;
import io.entrain.fit.network.RecordedCouplings;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Lets a method ask for a network that begins with the couplings of a recording.
 *
 * @param settings the parameters that the user has set
 * @param directory where the parameter file will be
 */
public record CouplingSearch(RecordedCouplings couplings, GivenSettings settings, Path directory) {
  /** The parameter file of such a network; empty if there is none. {@code tauMs}: the time constant; empty: the best one. */
  Optional<String> parameters(FitMethod method, NetworkRequest request, OptionalDouble tauMs) {
    return couplings.parameters(tauMs, estimated -> method.parameters(request.with(estimated)), this::allowsCouplings);
  }

  private boolean allowsCouplings(String parameters) {
    return ParameterTexts.parse(parameters, settings, directory)
        .map(config -> FitMethod.of(config).couplingTauMs(config, couplings.simultaneous()).isPresent())
        .orElse(true); // the error is reported, with its place, when the file and the settings are read
  }
}

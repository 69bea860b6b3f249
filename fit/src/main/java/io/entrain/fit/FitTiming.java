package io.entrain.fit;

import io.entrain.config.loading.GivenSettings;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.network.LongSteps;
import io.entrain.fit.rates.RatesToLearn;
import java.nio.file.Path;

/** Chooses the lead-in and the time step of a fit. */
public final class FitTiming {
  private FitTiming() {}

  /** Adds both to a parameter file. The lead-in comes first, because the settings may be valid only with it. */
  public static String addTo(String parameters, RatesToLearn rates, GivenSettings given, Path directory, DesignOverrides overrides) {
    return LongSteps.addTo(ShortLeadIn.addTo(parameters, given, directory, overrides), rates, given, directory);
  }
}

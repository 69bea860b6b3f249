package io.entrain.fit.network;

import io.entrain.config.loading.ConfigTemplate;
import io.entrain.config.loading.GivenSettings;
import io.entrain.fit.rates.RatesToLearn;
import java.nio.file.Path;

/**
 * Gives a network that learns a recording longer time steps than the default, where this is safe. Its neurons are driven by noise and by
 * slow synapses, and their targets allow for the length of the step.
 */
public final class LongSteps {
  /** At this rate, a long step and the refractory period take a fifth of the time between two spikes. */
  private static final double HIGHEST_HZ = 200;

  private LongSteps() {}

  /**
   * Adds long steps to a parameter file, unless the neurons fire too fast for them without a stimulation, or a duration would not be a
   * whole number of them.
   *
   * @param given settings that will be used with the file
   * @param directory where the file will be
   */
  public static String addTo(String parameters, RatesToLearn rates, GivenSettings given, Path directory) {
    boolean fast = rates.undisturbed().table().all().anyMatch(rateHz -> rateHz > HIGHEST_HZ);
    String longer = parameters + ConfigTemplate.STEPS.text();
    return !fast && ParameterTexts.parse(longer, given, directory).isPresent() ? longer : parameters;
  }
}

package io.entrain.fit;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.config.loading.GivenSettings;
import io.entrain.fit.design.CommonSettings;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.network.LongSteps;
import io.entrain.fit.network.ParameterTexts;
import io.entrain.fit.rates.RatesToLearn;
import io.entrain.input.OrnsteinUhlenbeckStimulus;
import java.nio.file.Path;
import java.util.List;

/** Chooses the lead-in, the time step and the synaptic delay of a fit. */
public final class FitTiming {
  private FitTiming() {}

  /** Adds them to a parameter file. The lead-in comes first, because the settings may be valid only with it. */
  public static String addTo(String parameters, RatesToLearn rates, GivenSettings given, Path directory, DesignOverrides overrides) {
    String timed = LongSteps.addTo(ShortLeadIn.addTo(parameters, given, directory, overrides), rates, given, directory);
    if (rates.neurons() < overrides.count(CommonSettings.LONG_DELAY_NEURONS)) {
      return timed;
    }
    String delayed = timed + ConfigTemplate.DELAY.text();
    return ParameterTexts.parse(delayed, given, directory).filter(config -> toleratesDelay(config, overrides))
        .map(config -> delayed + withoutStimulus(config)).orElse(timed);
  }

  /** A regression makes up for the delay of the inputs. If recurrent synapses must make brief responses, a delay blunts them. */
  private static boolean toleratesDelay(ExperimentConfig config, DesignOverrides overrides) {
    return FitMethod.of(config).design(NetworkTraits.of(config, false, List.of()), overrides).start().regression();
  }

  /** A stimulus of 0 would be stored for every neuron and step, and would be the largest file of a large network. */
  private static String withoutStimulus(ExperimentConfig config) {
    PluginConfig stimulus = config.generators().stimulus();
    boolean zero = stimulus.plugin().equals(OrnsteinUhlenbeckStimulus.class.getName()) && stimulus.number("sig") == 0
        && stimulus.number("mu") == 0;
    return zero && config.time().stimulusRows() > 0
        ? "stim_on = \"stim_off\"             # the random stimulus is 0, so it is not stored\n"
        : "";
  }
}

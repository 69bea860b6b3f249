package io.entrain.fit.network;

import io.entrain.config.loading.ConfigTemplate;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.rates.RatesToLearn;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * What the parameters of a network are chosen for.
 *
 * @param rates those of all conditions, also of those with a stimulation
 * @param couplings those with which the network begins; empty: none
 * @param excitatory the number of excitatory neurons, if the user has named them
 * @param hidden the number of hidden neurons that the user has asked for; null: the default
 * @param signals the number of input neurons that follow the signals of each trial; 0 if the recording has none
 */
public record NetworkRequest(
    RatesToLearn rates, Optional<SessionCouplings> couplings, OptionalInt excitatory, @Nullable Integer hidden, DesignOverrides settings,
    int signals) {

  /** A request for a recording without signals. */
  public NetworkRequest(
      RatesToLearn rates, Optional<SessionCouplings> couplings, OptionalInt excitatory, @Nullable Integer hidden,
      DesignOverrides settings) {
    this(rates, couplings, excitatory, hidden, settings, 0);
  }

  /** The time between two rates of the input neurons. Signals have a value for every 5 ms. */
  public String inputInterval() {
    return signals > 0 ? "5 ms" : "1 ms";
  }

  /** The line of the parameter file for the signals. */
  public String signalsText() {
    return signals > 0 ? ConfigTemplate.SIGNALS.text(Map.of("count", String.valueOf(signals))) : "";
  }

  /** A request with the defaults, and without couplings. */
  public static NetworkRequest of(RatesToLearn rates) {
    return new NetworkRequest(rates, Optional.empty(), OptionalInt.empty(), null, DesignOverrides.NONE);
  }

  public NetworkRequest withSignals(int inputNeurons) {
    return new NetworkRequest(rates, couplings, excitatory, hidden, settings, inputNeurons);
  }

  public NetworkRequest with(SessionCouplings estimated) {
    return new NetworkRequest(rates, Optional.of(estimated), excitatory, hidden, settings, signals);
  }
}

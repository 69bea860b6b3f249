package io.entrain.fit.network;

import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.rates.RatesToLearn;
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
 */
public record NetworkRequest(
    RatesToLearn rates, Optional<SessionCouplings> couplings, OptionalInt excitatory, @Nullable Integer hidden, DesignOverrides settings) {
  /** A request with the defaults, and without couplings. */
  public static NetworkRequest of(RatesToLearn rates) {
    return new NetworkRequest(rates, Optional.empty(), OptionalInt.empty(), null, DesignOverrides.NONE);
  }

  public NetworkRequest with(SessionCouplings estimated) {
    return new NetworkRequest(rates, Optional.of(estimated), excitatory, hidden, settings);
  }
}

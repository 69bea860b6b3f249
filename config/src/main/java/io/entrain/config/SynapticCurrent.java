package io.entrain.config;

import java.util.Locale;

/** Synaptic currents that can be measured. */
public enum SynapticCurrent {
  /** Total synaptic current, including current noise if {@code noise_in_error} is set. */
  TOTAL,
  /** Current of the plastic synapses. */
  PLASTIC,
  /** Current of the static synapses, excitatory plus inhibitory, without noise. */
  BALANCED;

  /** The value of the parameter {@code correlation_var} for this current. */
  public String parameterValue() {
    return "u" + name().toLowerCase(Locale.ROOT);
  }
}

package io.entrain.config;

/** How feed-forward neurons turn their rates into spikes. Both kinds have the same mean over trials. */
public enum FeedForwardFiring {
  /** Independently in each step. */
  POISSON,
  /** At even intervals of the integrated rate, with a random phase in each trial. The currents that they cause have far less noise. */
  REGULAR
}

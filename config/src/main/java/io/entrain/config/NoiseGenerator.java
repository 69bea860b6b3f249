package io.entrain.config;

/** Where the normal numbers of the white noise come from: each is computed from its own random bits, or they are read from a table. */
public enum NoiseGenerator {
  COMPUTED,
  TABLE
}

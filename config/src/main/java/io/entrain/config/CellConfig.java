package io.entrain.config;

/** The cell model and its parameters. */
public sealed interface CellConfig permits LifConfig, GlifConfig, PluginCellConfig, EquationCellConfig {
  /** Leaky integrate-and-fire neurons that stand for these where only their formulas exist, as in the scale of the noise. */
  LifConfig lif();

  /** Refractory period after a spike, ms. */
  default double refracMs() {
    return lif().refracMs();
  }

  /** Unit of the membrane potential; empty if it is in units of the threshold. */
  default String potentialUnit() {
    return "";
  }
}

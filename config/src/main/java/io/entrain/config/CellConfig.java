package io.entrain.config;

/** The cell model and its parameters. */
public sealed interface CellConfig permits LifConfig, GlifConfig, PluginCellConfig, EquationCellConfig {
  /** Leaky integrate-and-fire neurons that stand for these where only their formulas exist, as in the scale of the noise. */
  LifConfig lif();

  /** Refractory period after a spike, ms. */
  default double refracMs() {
    return lif().refracMs();
  }

  /** What a potential of 1 in the network is in this cell. */
  default Scale potentialScale() {
    return Scale.NONE;
  }

  /** The same for a current. */
  default Scale currentScale() {
    return Scale.NONE;
  }

  /** A number and its unit, which is empty if it has none. */
  record Scale(double value, String unit) {
    static final Scale NONE = new Scale(1, "");
  }
}

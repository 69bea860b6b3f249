package io.entrain.config;

import java.util.List;

/**
 * Cells that are written as equations.
 *
 * @param parameters those that differ between neurons, in the order of their variables
 */
public record EquationCellConfig(
    LifConfig lif, CellEquations equations, List<Varying> parameters, Scale potentialScale, Scale currentScale) implements CellConfig {
  /** What is shown and recorded as the value of {@code cell_model}. */
  public static final String NAME = "equations";

  /** A parameter that differs between neurons, with its full key. */
  public record Varying(String key, NeuronValues values) {}

  public EquationCellConfig {
    parameters = List.copyOf(parameters);
  }
}

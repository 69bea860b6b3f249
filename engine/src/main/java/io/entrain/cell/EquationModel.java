package io.entrain.cell;

import io.entrain.config.CellEquations;

/**
 * Cells that are written as equations.
 *
 * @param parameters for each parameter that differs between neurons, its value for each neuron of the network
 */
public record EquationModel(CellEquations equations, double[][] parameters) implements CellModel {
  @Override
  public double initialPotential(int neuron, double z) {
    double[] variables = new double[equations.firstParameter() + parameters.length];
    variables[CellEquations.INPUT] = z;
    for (int parameter = 0; parameter < parameters.length; parameter++) {
      variables[equations.firstParameter() + parameter] = parameters[parameter][neuron];
    }
    return equations.initialPotential().value(variables);
  }
}

package io.entrain.cell;

/** A cell model with the constants of all neurons of a network, in double precision. {@link FloatCells#of} has the implementations. */
public sealed interface CellModel permits LifModel, GlifModel, EquationModel, ScalarCellModel {
  /**
   * Returns the membrane potential of a neuron before the first step of a trial, for a standard normal number {@code z}: the potential to
   * which the neuron is reset, plus z times the distance from there to the threshold.
   */
  double initialPotential(int neuron, double z);
}

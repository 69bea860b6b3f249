package io.entrain.cell;

/** Finds out what the code of a {@link Cell} does not tell, by experiments with a cell that is no part of the network. */
record PluginProbe(Cell cell, double initialPotential) {
  /** The input rises slowly through all likely units, so that the first spike hardly exceeds the threshold. */
  private static final double FIRST_INPUT = 1e-12;

  private static final double LAST_INPUT = 1e6;
  private static final double INPUT_FACTOR = 1.01;

  static PluginProbe of(ScalarCellModel model, int neuron) {
    return new PluginProbe(model.cell(neuron), model.initialPotential(neuron, 0));
  }

  /** Whether a spike changes the potential, or ends the condition for firing, as a threshold that jumps does. */
  boolean hasReset() {
    cell.begin();
    if (cell.reset(initialPotential) != initialPotential || cell.reset(initialPotential + 1) != initialPotential + 1) {
      return true;
    }
    cell.begin();
    double potential = initialPotential;
    for (double input = FIRST_INPUT; input < LAST_INPUT; input *= INPUT_FACTOR) {
      potential = cell.advance(potential, input);
      if (cell.fires(potential)) {
        return cell.reset(potential) != potential || !cell.fires(potential);
      }
    }
    return true;
  }

  /** The derivative of the potential after the first step by that before. 1 if the cell has random numbers, so that it is unknown. */
  double slope() {
    double once = firstStep(initialPotential);
    return once == firstStep(initialPotential) ? CellCheck.slope(this::firstStep, initialPotential) : 1;
  }

  private double firstStep(double potential) {
    cell.begin();
    return cell.advance(potential, 0);
  }
}

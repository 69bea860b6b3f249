package io.entrain.cell;

import io.entrain.config.CellEquations;
import io.entrain.config.CellEquations.Assignment;
import io.entrain.config.CellEquations.State;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.ejml.data.Complex_F64;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.factory.DecompositionFactory_DDRM;
import org.ejml.interfaces.decomposition.EigenDecomposition_F64;

/** The first step of one cell that is written as equations, without input, and how it depends on the state before it. */
final class LinearisedEquations {
  /** An oscillation that does not grow by itself may grow by this factor in a trial. */
  private static final double MAX_AMPLIFICATION = 2;

  private static final double ROUNDING = 1e-9;

  private final CellEquations equations;
  private final List<State> integrated;
  private final int neuron;
  private final CellFaults faults;
  private final double[] start;

  private LinearisedEquations(EquationModel model, int neuron, CellFaults faults) {
    equations = model.equations();
    integrated = equations.states().stream().filter(State::integrated).toList();
    this.neuron = neuron;
    this.faults = faults;
    double[] variables = new double[equations.variables()];
    for (int parameter = 0; parameter < model.parameters().length; parameter++) {
      variables[equations.firstParameter() + parameter] = model.parameters()[parameter][neuron];
    }
    variables[CellEquations.POTENTIAL] = model.initialPotential(neuron, 0);
    variables[CellEquations.NOT_REFRACTORY] = 1;
    variables[CellEquations.NOT_HELD] = 1;
    start = run(equations.begin(), variables);
  }

  /** Checks each neuron whose parameters are not those of the one before it, for trials of so many steps. */
  static void check(EquationModel model, int neurons, int steps, CellFaults faults) {
    IntStream.range(0, neurons).filter(i -> i == 0 || Arrays.stream(model.parameters()).anyMatch(values -> values[i] != values[i - 1]))
        .mapToObj(neuron -> new LinearisedEquations(model, neuron, faults)).forEach(cell -> {
          cell.requireTimeConstants();
          cell.requireModes(steps);
        });
  }

  private void requireTimeConstants() {
    for (State state : integrated) {
      double slope = CellCheck.slope(value -> stepWith(state, value)[state.variable()], start[state.variable()]);
      if (slope < CellCheck.MIN_SLOPE) {
        throw faults.tooFast(neuron, 0, state.name(), slope);
      }
    }
  }

  /** Coupled variables can be faster than each one alone. Only linear equations have the same modes during the whole trial. */
  private void requireModes(int steps) {
    DMatrixRMaj jacobian = linearPart();
    if (jacobian.numRows < 2) {
      return;
    }
    EigenDecomposition_F64<DMatrixRMaj> modes = DecompositionFactory_DDRM.eig(jacobian.numRows, false, false);
    int count = modes.decompose(jacobian) ? modes.getNumberOfEigenvalues() : 0;
    for (int mode = 0; mode < count; mode++) {
      Complex_F64 slope = modes.getEigenvalue(mode);
      if (slope.real < CellCheck.MIN_SLOPE) {
        throw faults.tooFast(neuron, 0, "the coupled variables", slope.real);
      }
      if (!slope.isReal() && slope.real <= 1 + ROUNDING && StrictMath.pow(slope.getMagnitude(), steps) > MAX_AMPLIFICATION) {
        throw faults.amplified(neuron, StrictMath.atan2(Math.abs(slope.imaginary), slope.real));
      }
    }
  }

  /** The Jacobian of the variables whose steps are linear: large changes of each one predict an opposite change of all. */
  private DMatrixRMaj linearPart() {
    int size = integrated.size();
    double[] next = run(equations.step(), start.clone());
    double[] shifts = integrated.stream().mapToDouble(state -> Math.max(1, Math.abs(start[state.variable()]))).toArray();
    double[][] shifted = new double[size][];
    double[] opposite = start.clone();
    for (int column = 0; column < size; column++) {
      int variable = integrated.get(column).variable();
      shifted[column] = stepWith(integrated.get(column), start[variable] + shifts[column]);
      opposite[variable] -= 2 * shifts[column];
    }
    run(equations.step(), opposite);
    int[] linear = IntStream.range(0, size).filter(row -> {
      int variable = integrated.get(row).variable();
      double predicted = next[variable] - 2 * Arrays.stream(shifted).mapToDouble(values -> values[variable] - next[variable]).sum();
      return Math.abs(opposite[variable] - predicted) <= ROUNDING * shifts[row];
    }).toArray();
    DMatrixRMaj jacobian = new DMatrixRMaj(linear.length, linear.length);
    for (int row = 0; row < linear.length; row++) {
      int variable = integrated.get(linear[row]).variable();
      for (int column = 0; column < linear.length; column++) {
        jacobian.set(row, column, (shifted[linear[column]][variable] - next[variable]) / shifts[linear[column]]);
      }
    }
    return jacobian;
  }

  private double[] stepWith(State changed, double value) {
    double[] variables = start.clone();
    variables[changed.variable()] = value;
    return run(equations.step(), variables);
  }

  /** Modifies the variables, and returns them. */
  private static double[] run(List<Assignment> program, double[] variables) {
    for (Assignment line : program) {
      variables[line.variable()] = line.value().value(variables);
    }
    return variables;
  }
}

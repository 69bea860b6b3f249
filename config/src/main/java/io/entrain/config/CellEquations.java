package io.entrain.config;

import java.util.List;

/**
 * What a cell computes, as assignments that run in order. The first variables have the indices below. They are followed by the other state
 * variables, the parameters that differ between neurons, and intermediate results.
 *
 * <p>Before and after each list, {@link #POTENTIAL} is in units of the scale of the cell, so that the threshold is about 1 above rest, as
 * in all other cells.
 *
 * @param states the state variables, beginning with the potential
 * @param variables number of all variables
 * @param initialPotential the potential before a trial, from the parameters and a standard normal number as {@link #INPUT}
 * @param begin gives the other state variables their values before a trial
 * @param step advances the state by one time step, and sets {@link #ABOVE_THRESHOLD}
 * @param reset follows a spike
 */
public record CellEquations(
    List<State> states, int variables, Formula initialPotential, List<Assignment> begin, List<Assignment> step,
    List<Assignment> reset) {
  public static final int POTENTIAL = 0;

  /** Synaptic currents plus external input, in units of the threshold. */
  public static final int INPUT = 1;

  /** 0 in the refractory period, otherwise 1. */
  public static final int NOT_REFRACTORY = 2;

  /** Positive if the condition of the threshold holds, otherwise 0. */
  public static final int ABOVE_THRESHOLD = 3;

  /** 0 while the potential is held, in the refractory period after a reset; otherwise 1. */
  public static final int NOT_HELD = 4;

  public static final int FIRST_STATE = 5;

  /**
   * A state variable.
   *
   * @param integrated whether its steps approximate a continuous time, so that it has a time constant. Those of a discrete map do not
   * @param compared whether the condition of the threshold reads it, directly or through variables that each step computes anew
   */
  public record State(int variable, String name, boolean integrated, boolean compared) {}

  /** Gives a variable a new value. */
  public record Assignment(int variable, Formula value) {}

  public CellEquations {
    states = List.copyOf(states);
    begin = List.copyOf(begin);
    step = List.copyOf(step);
    reset = List.copyOf(reset);
  }

  /** Index of the first parameter that differs between neurons. */
  public int firstParameter() {
    return FIRST_STATE + states.size() - 1;
  }
}

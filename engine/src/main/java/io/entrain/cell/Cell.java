package io.entrain.cell;

/**
 * One neuron of a cell model that a user writes in plain Java. Other state than the membrane potential is kept in fields of the
 * implementation. The potential is passed in and returned, because noise can be added to it between steps; in a network in single precision
 * it is rounded once per step, while fields keep their full precision. The engine handles synaptic currents and the refractory period.
 *
 * <p>Before the first trial, the engine tries further cells of each neuron, to find its time constant and whether it has a
 * reset. It refuses a potential that diverges, but cannot see the fields.
 */
public interface Cell {
  /** Resets all state to that before the first step of a trial. */
  void begin();

  /**
   * Integrates the input over one time step. Not called while the neuron is refractory, unless it has no {@link #reset}.
   *
   * @param potential membrane potential before the step
   * @param input synaptic currents plus external input
   * @return membrane potential after the step
   */
  double advance(double potential, double input);

  /** Whether the neuron fires with this potential. Called after each {@link #advance}. */
  boolean fires(double potential);

  /**
   * Called after a spike. Returns the potential to which the neuron is reset. If this changes neither the potential nor the answer of
   * {@link #fires}, the cell has no reset, and fires once for each crossing of its threshold.
   */
  default double reset(double potential) {
    return potential;
  }
}

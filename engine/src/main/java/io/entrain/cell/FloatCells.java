// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.FloatVoltageNoise;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronRange;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/**
 * The cells of a range of neurons: their membrane potentials and whatever else their model keeps from step to step. The state starts anew
 * in every trial. A step or a reset throws a {@link io.entrain.config.ConfigException} if it diverges. Not thread-safe.
 */
public interface FloatCells {
  /** Resets the state to that before step 1, with the potentials {@code v0}, one per neuron of the range. */
  void begin(double[] v0);

  /**
   * Simulates one step of a block of neurons: the synaptic currents decay and receive the arriving charge, and neurons that are not
   * refractory integrate their input.
   *
   * @param currents currents and the arriving charge of the block are modified
   * @param external external input X, in the layout of {@link FloatNeuronArrays}; not modified
   * @param step number of the step, from 1
   * @param fired indices in the range of the neurons above threshold, ascending; written from index {@code count}
   * @param count number of neurons above threshold in earlier blocks
   * @return {@code count} plus the number in this block; {@link #reset} must be called for all before the next step
   */
  int advance(FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count);

  /** Adds noise to the potentials of a block, and then simulates its step. Cells may do both in one pass. */
  default int advance(
      FloatVoltageNoise noise, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count) {
    noise.addTo(potentials(), block);
    return advance(currents, block, external, step, fired, count);
  }

  /** Resets the first {@code count} neurons in {@code fired}, which fired in {@code step}, and starts their refractory period. */
  void reset(int step, int[] fired, int count);

  /** Membrane potentials, in the layout of {@link FloatNeuronArrays}. Noise of the voltage is added to them between steps. */
  float[] potentials();

  /** The arrays that hold all that the cells keep from step to step; empty if they keep it in another form. */
  default Optional<List<float[]>> state() {
    return Optional.empty();
  }

  /** Sets the negligible numbers of a built-in cell to zero, see {@link io.entrain.engine.synapse.FloatDecay}. */
  default void endDecay() {}

  static FloatCells of(NeuronConstants constants, NeuronRange range) {
    return of(constants, range, IntUnaryOperator.identity());
  }

  /** As the other method, for {@link SelectedNeurons}. {@code inNetwork} gives the neuron of the network, which messages name. */
  static FloatCells of(NeuronConstants constants, NeuronRange range, IntUnaryOperator inNetwork) {
    CellFaults faults = new CellFaults(constants, range.from(), inNetwork);
    return switch (constants.cell()) {
      case LifModel lif -> new FloatLifCells(lif, constants, range, FloatLifKernel.create());
      case GlifModel glif -> new FloatGlifCells(glif, constants, range, FloatGlifKernel.create(), faults);
      case EquationModel equations -> new FloatEquationCells(equations, constants, range, faults);
      case ScalarCellModel scalar -> new FloatPluginCells(scalar, constants, range, faults);
    };
  }
}

// Template: the double-precision twin is generated from this file.
package io.entrain.simulation;

import io.entrain.config.TimeConfig;
import io.entrain.linalg.RealArray;
import io.entrain.network.NeuronTable;
import io.entrain.synapse.FloatNeuronArrays;
import io.entrain.synapse.FloatSynapticCurrents;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** External input of a partition: a constant and, between stim_on and stim_off, the stimulus. */
final class FloatExternalInput {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  private final int stimOn;
  private final int stimOff;
  private final int neurons;
  private final float[] constant;
  private final float[] stimulated;
  private @Nullable StimulusRows stimulus;

  FloatExternalInput(TimeConfig time, FloatSynapticCurrents currents) {
    stimOn = time.stimOnStep();
    stimOff = time.stimOffStep();
    neurons = currents.range.size();
    constant = currents.external;
    stimulated = constant.clone();
  }

  /** Sets the stimulus of a trial; null if there is none. */
  void begin(@Nullable StimulusRows rows) {
    stimulus = rows;
  }

  /** The rows of a table in the precision of the state. */
  static float[][] rows(NeuronTable table) {
    float[][] rows = new float[table.rows().length][];
    Arrays.setAll(rows, row -> ((RealArray.Float32) table.rows()[row]).values());
    return rows;
  }

  /** Input X in a step, in the layout of {@link FloatNeuronArrays}; valid until the next call. */
  float[] at(int step) {
    if (step <= stimOn || step >= stimOff || stimulus == null) {
      return constant;
    }
    float[] row = ((RealArray.Float32) stimulus.row(step - stimOn - 1)).values();
    // The compiler uses vector instructions only if all arrays have the same index.
    System.arraycopy(row, stimulus.column(), stimulated, BEGIN, neurons);
    for (int i = BEGIN; i < BEGIN + neurons; i++) {
      stimulated[i] += constant[i];
    }
    return stimulated;
  }
}

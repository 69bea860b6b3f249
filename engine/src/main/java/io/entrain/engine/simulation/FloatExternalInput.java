// Template: the double-precision twin is generated from this file.
package io.entrain.engine.simulation;

import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.input.FluctuatingCurrents;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** External input of a partition: a constant, the fluctuating trial currents and, between stim_on and stim_off, the stimulus. */
final class FloatExternalInput {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  private final int stimOn;
  private final int stimOff;
  private final NeuronRange range;
  private final float[] ofModel;
  private final float[] stimulated;
  private final float[] background;
  private float[] constant;
  private @Nullable FluctuatingCurrents fluctuating;

  /** The last step for which {@link #background} has the sum of the constant and the fluctuating currents. */
  private int validUntil;

  private @Nullable StimulusRows stimulus;

  FloatExternalInput(TimeConfig time, FloatSynapticCurrents currents) {
    stimOn = time.stimOnStep();
    stimOff = time.stimOffStep();
    range = currents.range;
    ofModel = currents.external;
    constant = ofModel;
    stimulated = constant.clone();
    background = constant.clone();
  }

  /** Takes the constant and the stimulus of a trial. */
  void begin(TrialKind kind, TrialInputs inputs) {
    stimulus = kind == TrialKind.INITIAL ? null : inputs.stimulus(range);
    constant =
        inputs.constantInput(range).map(input -> new FloatNeuronArrays(range).of(neuron -> input[neuron - range.from()])).orElse(ofModel);
    fluctuating = inputs.fluctuatingInput(range).orElse(null);
    validUntil = 0;
  }

  private float[] withoutStimulus(int step) {
    if (fluctuating == null) {
      return constant;
    }
    if (step > validUntil) {
      double[] currents = fluctuating.at(step);
      for (int i = 0; i < currents.length; i++) {
        background[BEGIN + i] = (float) (constant[BEGIN + i] + currents[i]);
      }
      validUntil = fluctuating.constantUntil(step);
    }
    return background;
  }

  /** The rows of a table in the precision of the state. */
  static float[][] rows(NeuronTable table) {
    float[][] rows = new float[table.rows().length][];
    Arrays.setAll(rows, row -> ((RealArray.Float32) table.rows()[row]).values());
    return rows;
  }

  /** Input X in a step, in the layout of {@link FloatNeuronArrays}; valid until the next call. */
  float[] at(int step) {
    float[] input = withoutStimulus(step);
    if (step <= stimOn || step >= stimOff || stimulus == null) {
      return input;
    }
    float[] row = ((RealArray.Float32) stimulus.row(step - stimOn - 1)).values();
    int neurons = range.size();
    // The compiler uses vector instructions only if all arrays have the same index.
    System.arraycopy(row, stimulus.column(), stimulated, BEGIN, neurons);
    for (int i = BEGIN; i < BEGIN + neurons; i++) {
      stimulated[i] += input[i];
    }
    return stimulated;
  }
}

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
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.IntStream;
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

  /** Whether each stored stimulus that a trial has had is zero in this range. */
  private final Map<StimulusSource, Boolean> zeroStimuli = new WeakHashMap<>();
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
    StimulusRows rows = kind == TrialKind.INITIAL ? null : inputs.stimulus(range);
    stimulus = rows == null || isZero(rows, inputs) ? null : rows;
    constant =
        inputs.constantInput(range).map(input -> new FloatNeuronArrays(range).of(neuron -> input[neuron - range.from()])).orElse(ofModel);
    fluctuating = inputs.fluctuatingInput(range).orElse(null);
    validUntil = 0;
  }

  /** A fitted network has a stimulus of zeros. Reading it in every trial would push the weights out of the caches. */
  private boolean isZero(StimulusRows rows, TrialInputs inputs) {
    StimulusSource source = rows.isStored() ? inputs.definition().map(TrialDefinition::stimulus).orElse(null) : null;
    return source != null && zeroStimuli.computeIfAbsent(
        source, _ -> IntStream.range(0, stimOff - stimOn - 1).allMatch(row -> isZero(rows.row(row), rows.column())));
  }

  private boolean isZero(RealArray row, int column) {
    return IntStream.range(column, column + range.size()).allMatch(i -> row.get(i) == 0);
  }

  private float[] withoutStimulus(int step) {
    if (fluctuating == null) {
      return constant;
    }
    if (step > validUntil) {
      setBackground(fluctuating.at(step));
      validUntil = fluctuating.constantUntil(step);
    }
    return background;
  }

  private void setBackground(double[] currents) {
    for (int i = 0; i < currents.length; i++) {
      background[BEGIN + i] = (float) (constant[BEGIN + i] + currents[i]);
    }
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

package io.entrain.training.readout;

import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.SimulatedSpikes;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns the spikes of a trial into outputs, and these into choices. Outputs are {@code [time][channel]}. So are wanted outputs, which are
 * NaN where nothing is asked. All methods are pure functions.
 *
 * @param name what is read out, such as a column of the trials
 * @param timesMs the time of each row of the outputs, ms after {@code stim_off}; ascending for spike traces
 * @param heldOut of a decoder, the score of each decision, or one score of continuous outputs; empty for a task
 * @param notes sentences that belong beside each result of this readout
 */
public record Readout(
    String name, List<String> channels, double[] timesMs, ReadoutWeights weights, ChoiceRule choice, List<HeldOutScore> heldOut,
    List<String> notes) {
  /** Stands for a choice if nothing was asked. */
  public static final int NO_CHOICE = -1;

  public Readout {
    if (choice == ChoiceRule.SIGN && channels.size() != 1) {
      throw new IllegalArgumentException("a choice by the sign needs one channel, but there are " + channels.size());
    }
  }

  /** Whether the network has learned to produce these outputs. Otherwise they are decoded from the units of a recording. */
  public boolean isOfTask() {
    return weights instanceof ReadoutWeights.Traces;
  }

  /** The readout of a task at other times. */
  public Readout at(double[] otherTimesMs) {
    return new Readout(name, channels, otherTimesMs, weights, choice, heldOut, notes);
  }

  public float[][] outputs(SimulatedSpikes spikes, TimeConfig time) {
    return weights.outputs(spikes, time, timesMs);
  }

  /** The names of the choices. */
  public List<String> labels() {
    return switch (choice) {
      case NONE -> List.of();
      case SIGN -> List.of("-", "+");
      case LARGEST, LARGEST_AT_EACH_TIME -> channels;
    };
  }

  /** The names of some choices; an empty text for {@link #NO_CHOICE}. */
  public List<String> labels(int[] choices) {
    return Arrays.stream(choices).mapToObj(made -> made == NO_CHOICE ? "" : labels().get(made)).toList();
  }

  /** The number of choices that a trial makes. */
  public int decisions() {
    return switch (choice) {
      case NONE -> 0;
      case SIGN, LARGEST -> 1;
      case LARGEST_AT_EACH_TIME -> timesMs.length;
    };
  }

  /**
   * The choice in each decision, as an index into {@link #labels}, or {@link #NO_CHOICE}. The right ones are
   * {@code choices(wanted, wanted)}.
   *
   * @param asked is NaN where no output is asked; null if this is not known. A decision at each time does not need it
   */
  public int[] choices(float[][] outputs, float @Nullable [][] asked) {
    return choice.choices(outputs, asked);
  }

  /** The mean of each channel over the times at which it is asked; NaN if there are none. */
  public static float[] meansWhileAsked(float[][] outputs, float[][] asked) {
    float[] means = new float[outputs[0].length];
    for (int channel = 0; channel < means.length; channel++) {
      double sum = 0;
      int count = 0;
      for (int time = 0; time < outputs.length; time++) {
        if (!Float.isNaN(asked[time][channel])) {
          sum += outputs[time][channel];
          count++;
        }
      }
      means[channel] = count == 0 ? Float.NaN : (float) (sum / count);
    }
    return means;
  }
}

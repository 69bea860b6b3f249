package io.entrain.training.readout;

import static io.entrain.training.readout.Readout.NO_CHOICE;
import static io.entrain.training.readout.Readout.meansWhileAsked;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The decision rule that turns the outputs of a trial into choices. A trial has no decision, one, or one at each output time. */
public enum ChoiceRule {
  /** The outputs are continuous, and there is no decision. */
  NONE,
  /** One decision: the sign of the only channel, on average over the times at which it is asked. */
  SIGN,
  /** One decision: the channel that is largest, on average over the times at which the channels are asked. */
  LARGEST,
  /** A decision at each time of the outputs: the channel that is largest then. */
  LARGEST_AT_EACH_TIME;

  /** As {@link Readout#choices}. */
  public int[] choices(float[][] outputs, float @Nullable [][] asked) {
    return switch (this) {
      case NONE -> new int[0];
      case SIGN -> new int[] {asked == null ? NO_CHOICE : sign(meansWhileAsked(outputs, asked)[0])};
      case LARGEST -> new int[] {asked == null ? NO_CHOICE : largest(meansWhileAsked(outputs, asked))};
      case LARGEST_AT_EACH_TIME -> Arrays.stream(outputs).mapToInt(ChoiceRule::largest).toArray();
    };
  }

  private static int sign(float value) {
    return value > 0 ? 1 : value < 0 ? 0 : NO_CHOICE;
  }

  /** Values that are all equal, such as wanted outputs that are all 0, name no channel. */
  private static int largest(float[] values) {
    int best = NO_CHOICE;
    boolean differ = false;
    for (int channel = 0; channel < values.length; channel++) {
      if (!Float.isNaN(values[channel])) {
        differ |= best != NO_CHOICE && values[channel] != values[best];
        best = best == NO_CHOICE || values[channel] > values[best] ? channel : best;
      }
    }
    return differ ? best : NO_CHOICE;
  }
}

package io.entrain.training.readout;

/** How the outputs of a trial become choices. A decision is an occasion for a choice, of which a trial may have several. */
public enum ChoiceRule {
  /** The outputs are continuous, and there is no decision. */
  NONE,
  /** One decision: the sign of the only channel, on average over the times at which it is asked. */
  SIGN,
  /** One decision: the channel that is largest, on average over the times at which the channels are asked. */
  LARGEST,
  /** A decision at each time of the outputs: the channel that is largest then. */
  LARGEST_AT_EACH_TIME
}

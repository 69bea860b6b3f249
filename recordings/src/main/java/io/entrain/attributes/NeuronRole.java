package io.entrain.attributes;

/** The column that says which neurons of a network have a target, and its values. */
public final class NeuronRole {
  public static final String COLUMN = "role";

  public static final String TRAINED = "trained";

  /** The activity was recorded, but is only compared with that of the trained network. */
  public static final String HELD_OUT = "held out";

  public static final String UNTRAINED = "untrained";
  /** The neuron was not recorded. It learns a target that was made up from the recorded activity. */
  public static final String HIDDEN = "hidden";

  private NeuronRole() {}

  public static boolean isHidden(AttributeTable neurons, int neuron) {
    return neurons.textOr(COLUMN, neuron, "").equals(HIDDEN);
  }
}

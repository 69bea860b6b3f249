package io.entrain.recordings;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Which neurons of a recording the user has called excitatory, and which inhibitory.
 *
 * @param signs of each neuron: 1 excites, -1 inhibits, 0 is not known; not copied
 */
public record CellTypes(int[] signs) {
  private static final String OPTION = "`excitatory`";

  /** {@code excitatory}: a condition on the neurons; null if no types are given. */
  public static CellTypes of(AttributeTable neurons, @Nullable String excitatory) {
    if (excitatory != null) {
      neurons.requireKnownValues(OPTION, excitatory);
    }
    return ofStored(neurons, excitatory);
  }

  /** The same for the condition that a fit has recorded, which is never refused for its texts. */
  public static CellTypes ofStored(AttributeTable neurons, @Nullable String excitatory) {
    int[] signs = new int[neurons.rows()];
    if (excitatory != null) {
      boolean[] matches = neurons.matchingAsPart(OPTION, excitatory);
      Arrays.setAll(signs, neuron -> matches[neuron] ? 1 : -1);
    }
    return new CellTypes(signs);
  }

  /** The types of some neurons, in this order. */
  public CellTypes select(int[] neurons) {
    return new CellTypes(Vectors.select(signs, neurons));
  }

  /** Whether a weight from a neuron has the opposite of its sign. */
  public boolean forbid(int source, double weight) {
    return signs[source] * weight < 0;
  }

  /** The sign that all of these neurons have; 0 if there is none. */
  public int commonSign(int[] neurons) {
    int[] distinct = Arrays.stream(neurons).map(neuron -> signs[neuron]).distinct().toArray();
    return distinct.length == 1 ? distinct[0] : 0;
  }
}

package io.entrain.network;

import io.entrain.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Synapses between the neurons of a network, in any order, as a user lists them in a file. The arrays are not copied.
 *
 * @param file name of the file, for messages
 * @param from presynaptic neuron of each synapse, from 0
 * @param to postsynaptic neuron
 * @param weights weight, ms; null: the file has none
 * @param lines line in the file; null: the file has no lines but arrays
 * @param shape that of the matrix whose elements these are; null: they are only a list
 */
public record EdgeList(String file, int[] from, int[] to, double @Nullable [] weights, int @Nullable [] lines, @Nullable Shape shape) {
  /**
   * Rows are postsynaptic neurons. Columns are presynaptic ones, which the feed-forward neurons may follow.
   *
   * @param transposed whether the file has them the other way round
   */
  public record Shape(int rows, int columns, boolean transposed) {
    public Shape(int rows, int columns) {
      this(rows, columns, false);
    }

    /** From the numbers of rows and columns in the file. */
    public static Shape of(int rows, int columns, boolean transposed) {
      return new Shape(transposed ? columns : rows, transposed ? rows : columns, transposed);
    }

    /** Two numbers for the postsynaptic and the presynaptic side, in the order of the file. */
    String inOrder(int post, String separator, int pre) {
      return transposed ? pre + separator + post : post + separator + pre;
    }
  }

  public EdgeList(String file, int[] from, int[] to, double @Nullable [] weights, int @Nullable [] lines) {
    this(file, from, to, weights, lines, null);
  }

  public int size() {
    return from.length;
  }

  /** Where a synapse is in the file, such as {@code line 7}. */
  String place(int edge) {
    if (lines == null && shape != null) {
      return "the element [" + shape.inOrder(to[edge], ", ", from[edge]) + "]";
    }
    return lines == null ? "element " + (edge + 1) : "line " + lines[edge];
  }

  /** An exception for a synapse that breaks a rule; {@code what} continues the sentence that begins with its place. */
  public ConfigException refused(int edge, String what, String rule) {
    return new ConfigException(file + ": " + place(edge) + " " + what + ": " + rule);
  }
}

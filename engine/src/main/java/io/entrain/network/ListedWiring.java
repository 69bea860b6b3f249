package io.entrain.network;

import io.entrain.config.BoundsConfig;
import io.entrain.config.ConfigException;
import io.entrain.config.PopulationConfig;

/** The synapses of an {@link EdgeList}, with a row for each neuron. */
public final class ListedWiring {
  /** As for the parameters, so that currents and their squares stay finite in single precision. */
  private static final double MAX_WEIGHT_MS = 1e6;

  private final EdgeList edges;
  private final int[] partners;
  private final double[] defaults;
  private final PopulationConfig population;
  private final boolean rowsAreTargets;

  /** The number of neurons from which synapses may come. It includes the feed-forward neurons if a matrix has columns for them. */
  private final int sources;

  /** Row i has the edges {@code order[begin[i]]} to {@code order[begin[i + 1] - 1]}, in ascending order of the partners. */
  private final int[] begin;

  private final int[] order;

  private ListedWiring(EdgeList edges, PopulationConfig population, boolean rowsAreTargets, double[] defaults) {
    this.edges = edges;
    this.population = population;
    this.defaults = defaults;
    this.rowsAreTargets = rowsAreTargets;
    sources = sources(edges, population.neurons(), rowsAreTargets ? population.feedForward() : 0);
    checkNeurons(edges, population.neurons());
    int[] rows = rowsAreTargets ? edges.to() : edges.from();
    partners = rowsAreTargets ? edges.from() : edges.to();
    int[] all = new int[edges.size()];
    for (int edge = 0; edge < all.length; edge++) {
      all[edge] = edge;
    }
    int[] byPartner = sorted(all, partners, begins(partners, sources));
    begin = begins(rows, population.neurons());
    order = sorted(byPartner, rows, begin);
    for (int i = 1; i < order.length; i++) {
      if (rows[order[i]] == rows[order[i - 1]] && partners[order[i]] == partners[order[i - 1]]) {
        throw edges.refused(
            order[i], "connects neuron %d to neuron %d again".formatted(edges.from()[order[i]] + 1, edges.to()[order[i]] + 1),
            "is the synapse of " + edges.place(order[i - 1]) + "; add up their weights");
      }
    }
  }

  /**
   * Plastic synapses, with a row for each postsynaptic neuron.
   *
   * @param defaults weights if the list has none: {onto excitatory from excitatory, onto inhibitory from excitatory, onto
   *     excitatory from inhibitory, onto inhibitory from inhibitory}; empty: the list must have weights
   * @throws ConfigException naming the line of the first synapse that is impossible
   */
  public static ListedWiring plastic(EdgeList edges, PopulationConfig population, BoundsConfig bounds, double[] defaults) {
    ListedWiring wiring = new ListedWiring(edges, population, true, defaults);
    double[] weights = edges.weights();
    for (int edge = 0; weights != null && edge < edges.size(); edge++) {
      if (edges.from()[edge] >= population.neurons()) {
        continue;
      }
      boolean excitatory = population.isExcitatory(edges.from()[edge]);
      // A weight that has reached its bound in single precision may lie beyond it by a rounding error.
      if ((float) bounds.limited(weights[edge], excitatory) != (float) weights[edge]) {
        throw edges.refused(
            edge, "has the weight %s from %s neuron %d"
                .formatted(weights[edge], excitatory ? "excitatory" : "inhibitory", edges.from()[edge] + 1),
            "must be from %s to %s ms (plastic_wiring.sign, weight_bound)"
                .formatted(bounds.lowest(excitatory), bounds.highest(excitatory)));
      }
    }
    return wiring;
  }

  /** Static synapses, with a row for each presynaptic neuron. Parameters and errors are those of {@link #plastic}. */
  public static ListedWiring fixed(EdgeList edges, PopulationConfig population, double[] defaults) {
    return new ListedWiring(edges, population, false, defaults);
  }

  private static int sources(EdgeList list, int neurons, int feedForward) {
    EdgeList.Shape shape = list.shape();
    if (shape == null) {
      return neurons;
    }
    boolean withInputs = shape.columns() == neurons + feedForward && list.weights() != null;
    if (shape.rows() != neurons || shape.columns() != neurons && !withInputs) {
      throw new ConfigException(
          "%s: is a matrix of %s: must be %d x %d (Ncells), with a %s for each postsynaptic neuron%s".formatted(
              list.file(), shape.inOrder(shape.rows(), " x ", shape.columns()), neurons, neurons, shape.transposed() ? "column" : "row",
              feedForward == 0
                  ? ""
                  : "; %d more %s may have the weights from the feed-forward neurons"
                      .formatted(feedForward, shape.transposed() ? "rows" : "columns")));
    }
    return shape.columns();
  }

  private void checkNeurons(EdgeList list, int neurons) {
    if (list.weights() == null && defaults.length == 0) {
      throw new ConfigException(list.file() + ": has no column weight: must have one, because the wiring in entrain.conf has no weights");
    }
    for (int edge = 0; edge < list.size(); edge++) {
      checkNeuron(edge, list.from()[edge], sources);
      checkNeuron(edge, list.to()[edge], neurons);
      // Neurons that share their inputs are among them, so the matrix of a network may have a diagonal.
      if (list.from()[edge] == list.to()[edge] && list.shape() == null) {
        throw list.refused(edge, "connects neuron " + (list.to()[edge] + 1) + " with itself", "must connect two neurons");
      }
      if (list.weights() != null && !Double.isFinite(list.weights()[edge])) {
        throw list.refused(edge, "has the weight " + list.weights()[edge], "must be a finite number");
      } else if (list.weights() != null && Math.abs(list.weights()[edge]) > MAX_WEIGHT_MS) {
        throw list.refused(edge, "has the weight " + list.weights()[edge], "must be between -1000000 and 1000000 ms");
      }
    }
  }

  private void checkNeuron(int edge, int neuron, int neurons) {
    if (neuron < 0 || neuron >= neurons) {
      throw edges.refused(edge, "names neuron " + (neuron + 1), "must be 1 to " + neurons + ", as in neurons.csv");
    }
  }

  /** Where the edges of each neuron begin if they are sorted by {@code keys}. */
  private static int[] begins(int[] keys, int neurons) {
    int[] begins = new int[neurons + 1];
    for (int key : keys) {
      begins[key + 1]++;
    }
    for (int neuron = 0; neuron < neurons; neuron++) {
      begins[neuron + 1] += begins[neuron];
    }
    return begins;
  }

  /** Sorts edges by {@code keys}; those with equal keys keep their order. */
  private static int[] sorted(int[] edges, int[] keys, int[] begins) {
    int[] next = begins.clone();
    int[] sorted = new int[edges.length];
    for (int edge : edges) {
      sorted[next[keys[edge]]++] = edge;
    }
    return sorted;
  }

  /** Adds the synapses of a neuron to {@code row}. If there are columns for the feed-forward neurons, all of these come first. */
  public void fill(int neuron, SynapseRow row) {
    double[] weights = edges.weights();
    double[] feedForward = new double[sources - population.neurons()];
    int end = begin[neuron + 1];
    while (weights != null && end > begin[neuron] && partners[order[end - 1]] >= population.neurons()) {
      end--;
      feedForward[partners[order[end]] - population.neurons()] = weights[order[end]];
    }
    for (int input = 0; input < feedForward.length; input++) {
      row.add(population.neurons() + input, feedForward[input]);
    }
    for (int i = begin[neuron]; i < end; i++) {
      int partner = partners[order[i]];
      row.add(partner, weights == null ? defaultWeight(neuron, partner) : weights[order[i]]);
    }
  }

  private double defaultWeight(int neuron, int partner) {
    boolean onto = population.isExcitatory(rowsAreTargets ? neuron : partner);
    boolean from = population.isExcitatory(rowsAreTargets ? partner : neuron);
    return defaults[(from ? 0 : 2) + (onto ? 0 : 1)];
  }
}

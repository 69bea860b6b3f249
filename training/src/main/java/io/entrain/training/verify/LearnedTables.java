package io.entrain.training.verify;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.LearnedState;
import java.util.Arrays;

/**
 * What a network has learned, in the layout of case files. There, the weights from feed-forward neurons have a table of their own; in the
 * network, they are the first of each row.
 *
 * @param synapses plastic synapses, without those from feed-forward neurons
 * @param feedForward number of feed-forward neurons
 */
record LearnedTables(LearnedState state, SynapseLists synapses, int feedForward) {
  /** Adds the weights, and the covariances P or the spike traces that replace them. */
  CaseOutcome addTo(CaseOutcome outcome) {
    double[] weights = new double[synapses.weights().length];
    double[] feedForwardWeights = new double[state.neurons() * feedForward];
    for (int neuron = 0; neuron < state.neurons(); neuron++) {
      RealArray row = RealArray.allocate(state.weights().precision(), state.inDegree(neuron));
      state.weights().copy(neuron, row, 0);
      for (int i = 0; i < row.length(); i++) {
        if (i < feedForward) {
          feedForwardWeights[neuron * feedForward + i] = row.get(i);
        } else {
          weights[synapses.offsets()[neuron] + i - feedForward] = row.get(i);
        }
      }
    }
    outcome.with(CaseSection.WEIGHTS, weights);
    if (feedForward > 0) {
      outcome.with(CaseSection.FEED_FORWARD_WEIGHTS, feedForwardWeights);
    }
    return state.storesCovariance() ? outcome.with(CaseSection.COVARIANCE, covariances()) : outcome.with("raughist", history());
  }

  /** Covariances as full square matrices, row by row, neuron by neuron. */
  double[] covariances() {
    double[] all = new double[offsets()[state.neurons()]];
    int at = 0;
    for (int neuron = 0; neuron < state.neurons(); neuron++) {
      int n = state.inDegree(neuron);
      RealArray triangle = RealArray.allocate(state.gainState().precision(), n * (n + 1) / 2);
      state.gainState().copy(neuron, triangle, 0);
      for (int x = 0; x < n; x++) {
        for (int y = 0; y <= x; y++) {
          double value = triangle.get(x * (x + 1) / 2 + y);
          all[at + x * n + y] = value;
          all[at + y * n + x] = value;
        }
      }
      at += n * n;
    }
    return all;
  }

  /** Where the covariance of each neuron begins in {@link #covariances}, and the length of the array. */
  int[] offsets() {
    int[] offsets = new int[state.neurons() + 1];
    for (int neuron = 0; neuron < state.neurons(); neuron++) {
      offsets[neuron + 1] = offsets[neuron] + state.inDegree(neuron) * state.inDegree(neuron);
    }
    return offsets;
  }

  /**
   * The spike traces of all neurons in the last updates, [update][neuron], oldest first. The feed-forward neurons come first. NaN if a
   * neuron has no plastic synapse.
   */
  private double[] history() {
    int columns = feedForward + state.neurons();
    double[] all = new double[0];
    for (int neuron = 0; neuron < state.neurons(); neuron++) {
      int n = state.inDegree(neuron);
      int updates = n == 0 ? 0 : state.gainState().length(neuron) / n;
      RealArray traces = RealArray.allocate(state.gainState().precision(), updates * n);
      state.gainState().copy(neuron, traces, 0);
      if (all.length == 0) {
        all = new double[updates * columns];
        Arrays.fill(all, Double.NaN);
      }
      for (int i = 0; i < n; i++) {
        int column = i < feedForward ? i : feedForward + synapses.partners()[synapses.offsets()[neuron] + i - feedForward];
        for (int update = 0; update < updates; update++) {
          all[update * columns + column] = traces.get(update * n + i);
        }
      }
    }
    return all;
  }

  /**
   * Replaces what the network has learned. The new values are rounded to its precisions.
   *
   * @param learned weights and covariances, as {@link #addTo} gives them
   */
  void replace(CaseOutcome learned) {
    double[] weights = learned.array(CaseSection.WEIGHTS);
    double[] covariances = learned.array(CaseSection.COVARIANCE);
    int at = 0;
    for (int neuron = 0; neuron < state.neurons(); neuron++) {
      int n = state.inDegree(neuron);
      double[] row = new double[n];
      for (int i = 0; i < n; i++) {
        row[i] =
            i < feedForward
                ? learned.array(CaseSection.FEED_FORWARD_WEIGHTS)[neuron * feedForward + i]
                : weights[synapses.offsets()[neuron] + i - feedForward];
      }
      state.weights().set(neuron, RealArray.copyOf(state.weights().precision(), row, n), 0, n);
      double[] triangle = new double[n * (n + 1) / 2];
      for (int x = 0; x < n; x++) {
        System.arraycopy(covariances, at + x * n, triangle, x * (x + 1) / 2, x + 1);
      }
      state.gainState().set(neuron, RealArray.copyOf(state.gainState().precision(), triangle, triangle.length), 0, triangle.length);
      at += n * n;
    }
  }
}

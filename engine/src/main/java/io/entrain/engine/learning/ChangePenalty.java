package io.entrain.engine.learning;

import io.entrain.engine.linalg.SparseMatrix;

/**
 * A penalty on changes of the weights between neurons of the network, besides {@code penlambda}. A change d of the weights onto a neuron
 * costs d'Ad: initial weights persist in the directions in which A is large, while others learn.
 *
 * @param elements those of A, with a row and a column for each presynaptic neuron. A is symmetric, and positive semidefinite among the
 *     plastic inputs of each neuron. A sparse matrix needs only the elements between such inputs, and only in its upper triangle
 * @param feedForwardFactor multiplies {@code penlamFF}. It is above 1 if the initial feed-forward weights are estimates, too
 */
public record ChangePenalty(SparseMatrix elements, double feedForwardFactor) {
  /** A penalty that leaves feed-forward weights to {@code penlamFF}. */
  public ChangePenalty(SparseMatrix elements) {
    this(elements, 1);
  }

  /** The element of A for two presynaptic neurons. */
  public double between(int one, int other) {
    return one <= other || elements.isDense(one) ? elements.get(one, other) : elements.get(other, one);
  }

  /** All elements of A. If it is sparse, they are copied, and those that are not stored are 0. */
  public double[][] matrix() {
    return elements.isDense()
        ? elements.values()
        : SparseMatrix.zeros(SparseMatrix.densePattern(elements.size())).map((one, other, _) -> between(one, other)).values();
  }
}

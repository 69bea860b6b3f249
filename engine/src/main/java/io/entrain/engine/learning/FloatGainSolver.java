// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

/**
 * Solves for the gain k of recursive least squares, for a network whose state is in single precision. Its covariances may have another
 * precision.
 */
public interface FloatGainSolver extends GainState {
  /** Where {@link #update} gets the traces of the inputs of {@code synapses} from. */
  default FloatInputTraces inputs(FloatPlasticSynapses synapses) {
    return new FloatGatheredTraces(synapses);
  }

  /**
   * Does this partition's part of the next update in the covariances that it shares with others. All of them must have returned before one
   * calls {@link #update}.
   *
   * @param sources as {@link FloatPlasticSynapses#sources}
   * @param traces spike traces of all neurons; not modified
   */
  default void prepare(int[] sources, float[] traces) {}

  /**
   * Computes the gain of a batch of neurons, then takes the new traces into account: {@code k = P r; P = P - k k' / (1 + r'k)}.
   *
   * @param batch batch of neurons
   * @param r what {@link #inputs} has just given for the batch; not modified
   * @param k P r before the update, a vector; written
   */
  void update(int batch, float[] r, float[] k);

  /** Whether threads may call {@link #update} for different batches at the same time, with traces that each has gathered itself. */
  default boolean allowsConcurrentUpdates() {
    return false;
  }

  /**
   * Copies some rows of {@link FloatPackedKernel#COLUMNS} columns of P, with all updates so far. Not possible if P is not stored.
   *
   * @param first first column, a multiple of their number
   * @param row first row, also a multiple
   * @param end row after the last one: also a multiple, or the number of inputs
   * @param columns element (row + a, first + b) of all lanes begins at {@code 16 (8 a + b)}; it is zero if there is no such input; written
   */
  void columns(int batch, int first, int row, int end, float[] columns);

  /** How many numbers of P exceeded their integer format since the last call. They were set to the nearest limit. */
  default long takeSaturated() {
    return 0;
  }
}

// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Recursive least squares for a range of neurons, batch by batch:
 *
 * <pre>
 * k = P r;  e = w'r + (ue + ui + noise) - target;  P = P - k k' / (1 + r'k);  w = w - e k / (1 + r'k)
 * </pre>
 *
 * k is computed before the update of P. With {@link WeightStep#ORIGINAL}, weights change by e k, as in TrainSpikingNet.jl
 * (src/cpu/rls-fast.jl at 3bd69d7). If weights have bounds, w is not limited; {@link FloatWeightBounds} derives the weights that the
 * network uses. The external input is not part of e. Not thread-safe.
 */
public final class FloatRlsUpdater {
  private final FloatPlasticSynapses synapses;
  private final LaneLayout layout;
  private final WeightMatrices matrices;
  private final FloatGainSolver covariance;
  private final FloatInputTraces inputs;
  private final FloatWeightKernel kernel;
  private final WeightStep weightStep;
  private final @Nullable FloatWeightBounds bounds;

  private final float[] weights;

  private final BatchQueue batches;
  private final float[] k;

  /** Error in each column of the present matrix. */
  private final float[] error;

  /** 1 + r'k in each lane of the present batch. */
  private final float[] normaliser = new float[LaneLayout.LANES];

  /**
   * @param weightStep covariances are updated with each of them
   * @param bounds null: weights have no bounds
   */
  public FloatRlsUpdater(
      FloatPlasticSynapses synapses,
      FloatGainSolver covariance,
      FloatWeightKernel kernel,
      WeightStep weightStep,
      @Nullable FloatWeightBounds bounds) {
    this(synapses, covariance, kernel, weightStep, bounds, covariance.inputs(synapses), new BatchQueue(synapses.layout().batches()));
  }

  private FloatRlsUpdater(
      FloatPlasticSynapses synapses,
      FloatGainSolver covariance,
      FloatWeightKernel kernel,
      WeightStep weightStep,
      @Nullable FloatWeightBounds bounds,
      FloatInputTraces inputs,
      BatchQueue batches) {
    this.synapses = synapses;
    this.layout = synapses.layout();
    this.matrices = synapses.matrices();
    this.covariance = covariance;
    this.kernel = kernel;
    this.weightStep = weightStep;
    this.bounds = bounds;
    this.inputs = inputs;
    this.batches = batches;
    weights = synapses.weights();
    k = new float[FloatPackedKernel.vectorLength(layout.maxInputs())];
    error = new float[matrices.maxColumns()];
  }

  /**
   * Creates an updater with which a second thread takes over batches of this one, under the rules of {@link BatchQueue}. Both get the same
   * arguments in each update. It is empty if batches share working memory, so that only one can be updated at a time.
   */
  public Optional<FloatRlsUpdater> createHelper() {
    if (bounds != null || !covariance.allowsConcurrentUpdates()) {
      return Optional.empty();
    }
    FloatInputTraces oneByOne = new FloatGatheredTraces(synapses, 1); // a helper often gets only the last few batches
    return Optional.of(new FloatRlsUpdater(synapses, covariance, kernel, weightStep, null, oneByOne, batches.oppositeEnd()));
  }

  /**
   * Updates weights and covariances of all batches that the other thread, if there is one, does not take first.
   *
   * @param step number of the step, for messages
   * @param currents synaptic currents; not modified
   * @param traces spike traces of all neurons, 1/ms; not modified
   * @param target target currents; those of the range start at {@code column}; not modified
   * @param held neurons of the network that do not learn in this update: their error counts as 0. Null: none
   * @param errors error of each neuron of the range before the update; written for neurons with plastic inputs only; null: not needed
   * @throws DivergenceException if an error is not finite
   */
  public void update(
      int step,
      FloatSynapticCurrents currents,
      float[] traces,
      float[] target,
      int column,
      @Nullable IntPredicate held,
      double @Nullable [] errors) {
    batches.beginUpdate();
    inputs.begin(traces);
    for (int batch = batches.poll(); batch != BatchQueue.EMPTY; batch = batches.poll()) {
      float[] r = inputs.of(batch);
      covariance.update(batch, r, k);
      if (weightStep == WeightStep.LEAST_SQUARES) {
        Arrays.fill(normaliser, 1);
        kernel.addOutput(k, FloatPackedKernel.BEGIN, layout.inputs(batch), r, normaliser);
      }
      for (int matrix = matrices.firstMatrix(batch); matrix < matrices.firstMatrix(batch + 1); matrix++) {
        initialiseErrors(matrix, currents, target, column);
        addOutput(matrix, layout.inputs(batch), r);
        requireFinite(matrix, step);
        if (held != null) {
          removeErrors(matrix, held);
        }
        if (errors != null) {
          copyErrors(matrix, errors);
        }
        if (weightStep != WeightStep.NONE) {
          correct(matrix, layout.inputs(batch));
        }
      }
      if (bounds != null && weightStep != WeightStep.NONE) {
        bounds.apply(batch, covariance);
      }
    }
  }

  private void addOutput(int matrix, int n, float[] r) {
    if (matrices.isShared(matrix)) {
      kernel.addOutput(weights, synapses.begin(matrix), n, matrices.columns(matrix), r, matrices.lane(matrix), error);
    } else {
      kernel.addOutput(weights, synapses.begin(matrix), n, r, error);
    }
  }

  private void correct(int matrix, int n) {
    boolean shared = matrices.isShared(matrix);
    for (int column = 0; weightStep == WeightStep.LEAST_SQUARES && column < matrices.columns(matrix); column++) {
      error[column] /= normaliser[shared ? matrices.lane(matrix) : column];
    }
    if (shared) {
      kernel.correct(weights, synapses.begin(matrix), n, matrices.columns(matrix), k, matrices.lane(matrix), error);
    } else {
      kernel.correct(weights, synapses.begin(matrix), n, k, error);
    }
  }

  /** Sets the error in each column of a matrix to the balanced current minus the target. */
  private void initialiseErrors(int matrix, FloatSynapticCurrents currents, float[] target, int firstTarget) {
    for (int column = 0; column < matrices.columns(matrix); column++) {
      int i = matrices.neuron(matrix, column);
      int at = FloatNeuronArrays.BEGIN + i;
      error[column] = i < 0 ? 0 : ((currents.ue[at] + currents.ui[at]) + currents.measuredNoise[at]) - target[firstTarget + i];
    }
  }

  private void requireFinite(int matrix, int step) {
    for (int column = 0; column < matrices.columns(matrix); column++) {
      if (!(Math.abs(error[column]) <= Float.MAX_VALUE)) {
        throw new DivergenceException(layout.range().from() + matrices.neuron(matrix, column), step, error[column]);
      }
    }
  }

  private void removeErrors(int matrix, IntPredicate held) {
    for (int column = 0; column < matrices.columns(matrix); column++) {
      int i = matrices.neuron(matrix, column);
      if (i >= 0 && held.test(layout.range().from() + i)) {
        error[column] = 0;
      }
    }
  }

  private void copyErrors(int matrix, double[] errors) {
    for (int column = 0; column < matrices.columns(matrix); column++) {
      int i = matrices.neuron(matrix, column);
      if (i >= 0) {
        errors[i] = error[column];
      }
    }
  }
}

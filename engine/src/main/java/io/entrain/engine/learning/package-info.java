/**
 * Internal.
 * Recursive least squares: the covariances P and the plastic weights of a partition.
 *
 * <p>Neurons with plastic inputs are sorted by in-degree and trained in batches of 16 lanes
 * {@link io.entrain.engine.learning.LaneLayout}). A lane belongs to one neuron, or to all neurons with the same inputs, which share one P.
 * Presynaptic neurons are stored batch by batch, and so are the weights (charge, current x ms) if each lane has one neuron; {@code
 * WeightMatrices} describes the other case:
 *
 * <pre>
 *           batch 0                                              | batch 1
 *           input 0              input 1              ...        | input 0              ...
 *  lane     0  1  2  ...  15     0  1  2  ...  15                | 0  1  2  ...  15
 *           ^ offset(0)                                            ^ offset(1) = offset(0) + 16 inputs(0)
 * </pre>
 *
 * Neurons with fewer inputs than their batch are padded with inputs from a neuron that never fires.
 *
 * <p>P (ms^2) has one array per batch, with the lower triangle of each neuron. It has four sections ({@code
 * PackedTriangle}), here for 5 inputs. Each element (row, column) stands for 16 numbers, one per lane:
 *
 * <pre>
 *  unused | 00 20 22 40 42 44 | 21 41 43 | 10 30 32 | 11 31 33
 *           ^ FloatPackedKernel.BEGIN
 * </pre>
 *
 * <p>Up to four rank-1 updates of P per batch are pending before they are applied together
 * {@link io.entrain.engine.learning.FloatCovariance}). With {@code PCompute = rows}, each lane has the whole square instead, and up to 13
 * updates are pending ({@link io.entrain.engine.learning.FloatRowCovariance}).
 */
@NullMarked
package io.entrain.engine.learning;

import org.jspecify.annotations.NullMarked;

/**
 * Internal.
 * Synaptic currents, delivery of spikes through static synapses, and spike traces.
 *
 * <p>Arrays with one number per neuron of a partition have this layout, here for 21 neurons in single precision. Neurons are computed in
 * groups of 16 lanes, one neuron per lane:
 *
 * <pre>
 *  index   0 ... 11 | 12 ............ 27 | 28 ... 32   33 ... 43 | 44 ...
 *          unused   | neurons 0 ... 15   | 16 ... 20   padding   | unused
 *                     ^ BEGIN                          never fires
 * </pre>
 *
 * With the header of the array, the unused elements at the beginning fill one cache line (in double precision, BEGIN is 6). {@link
 * io.entrain.engine.synapse.FloatSynapticCurrents} has these arrays:
 *
 * <pre>
 *  external                    [index]                  constant external input, in the unit of the threshold
 *  ue, ui, up, noise           [index]                  currents, in the same unit
 *  inE, inI, inP               [step % delay][index]    charge that arrives one synaptic delay after the spike, current x ms
 * </pre>
 *
 * <p>{@link io.entrain.engine.synapse.FloatStaticSynapses} has the synapses onto one partition, in order of presynaptic neuron. Synapses of
 * equal weight form a run:
 *
 * <pre>
 *  presynaptic neuron   j                               | j + 1
 *  runs                 | w = 1.2 | w = 1.5 | w = -0.8  | ...       weights: charge, current x ms
 *                       ^ firstRun[j]       ^ firstNegativeRun[j]
 *                         to the excitatory   to the inhibitory current
 *
 *  run q                postsynaptic[runBegin[q] .. runBegin[q + 1] - 1]    16-bit indices, relative to runOffset[q]
 * </pre>
 *
 * <p>{@link io.entrain.engine.synapse.FloatSpikeTraces} has the spike traces r of all neurons of the network, in 1/ms:
 *
 * <pre>
 *  values   r[0]  r[1]  ...  r[N - 1]  0        the last element stands for missing inputs
 * </pre>
 */
@NullMarked
package io.entrain.engine.synapse;

import org.jspecify.annotations.NullMarked;

/**
 * Internal.
 * Simulates a network, or the part of it that is placed on this process, trial by trial. The neurons are divided into partitions, one for
 * each thread, which begin at multiples of 16. For example, 100 neurons and 3 threads:
 *
 * <pre>
 *  neurons   0 ........... 31 | 32 .......... 63 | 64 .......... 99
 *            partition 0      | partition 1      | partition 2
 *
 *  each partition has    state and constants of its neurons
 *                        static and plastic synapses onto its neurons
 *                        covariances P of its neurons
 *                        spikes of its neurons, [step % (2 delay)]: ascending lists of neurons
 *  all partitions share  spike traces r of the network; each partition updates those of its neurons
 * </pre>
 *
 * <p>Inputs of a trial are tables with one column per neuron:
 *
 * <pre>
 *  stimulus     [step - stim_on - 1][neuron]    for the steps between stim_on and stim_off
 *  targets      [update][neuron]                synaptic current; one row for each update of the weights
 * </pre>
 *
 * <p>In each step, every partition updates its weights if an update is due, then its currents and potentials. Once in every synaptic
 * delay, and before every update of the weights, the threads meet at a barrier, and each partition delivers the spikes of the whole
 * network to its own neurons.
 *
 * <p>Training runs a {@link io.entrain.engine.simulation.LocalNetworkPart} through one trial at a time. Trials without learning go as a
 * batch to a {@link io.entrain.engine.simulation.TrialSimulator}.
 */
@NullMarked
package io.entrain.engine.simulation;

import org.jspecify.annotations.NullMarked;

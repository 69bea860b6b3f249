/**
 * Internal. {@code entrain init}: draws the network, simulates it once without learning, and chooses plastic synapses, stimulus and
 * targets.
 */
@NullMarked
package io.entrain.training.initialisation;

import org.jspecify.annotations.NullMarked;

/** Internal. A range of neurons that lives on a device: its state, its synapses and what it has learned. */
@NullMarked
package io.entrain.gpu.shard;

import org.jspecify.annotations.NullMarked;

/** Internal, except for what plugins use. Ranges of neurons, tables of synapses, and the generators of static and plastic wiring. */
@NullMarked
package io.entrain.network;

import org.jspecify.annotations.NullMarked;

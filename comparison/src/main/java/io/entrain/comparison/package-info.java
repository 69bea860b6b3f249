/** Internal. Compares the spikes of a network with those of a recording. */
@NullMarked
package io.entrain.comparison;

import org.jspecify.annotations.NullMarked;

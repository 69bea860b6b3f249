/** Internal. How a network is laid out in the memory of a device. Plain arrays, which this package computes on the host. */
@NullMarked
package io.entrain.gpu.layout;

import org.jspecify.annotations.NullMarked;

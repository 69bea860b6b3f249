/** Internal. Estimates how much memory a network needs, and how many of its neurons fit on a node. */
@NullMarked
package io.entrain.cluster.memory;

import org.jspecify.annotations.NullMarked;

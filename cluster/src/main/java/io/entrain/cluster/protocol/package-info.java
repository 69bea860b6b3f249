/** Internal. Messages between nodes, and between packages of this module. */
@NullMarked
package io.entrain.cluster.protocol;

import org.jspecify.annotations.NullMarked;

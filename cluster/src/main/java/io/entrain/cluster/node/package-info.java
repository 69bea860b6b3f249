/** Internal. Settings, start and shutdown of a node. */
@NullMarked
package io.entrain.cluster.node;

import org.jspecify.annotations.NullMarked;

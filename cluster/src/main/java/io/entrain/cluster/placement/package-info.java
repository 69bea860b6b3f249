/** Internal. Which nodes are available, and which neurons each of them simulates. */
@NullMarked
package io.entrain.cluster.placement;

import org.jspecify.annotations.NullMarked;

/** Internal. The actors that open, hold and close the shards of a node, or its job. */
@NullMarked
package io.entrain.cluster.host;

import org.jspecify.annotations.NullMarked;

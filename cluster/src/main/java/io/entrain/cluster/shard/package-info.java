/** Internal. The actors that hold the shards of a node: ranges of neurons that are simulated in lockstep with those of the other nodes. */
@NullMarked
package io.entrain.cluster.shard;

import org.jspecify.annotations.NullMarked;

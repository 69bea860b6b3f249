/** Internal. The actor of a shard: a range of neurons that is simulated in lockstep with all others. */
@NullMarked
package io.entrain.cluster.shard;

import org.jspecify.annotations.NullMarked;

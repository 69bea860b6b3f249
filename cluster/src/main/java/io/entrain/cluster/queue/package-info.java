/** Internal. The queue of runs. One actor, on the leading node, starts their supervisors and answers requests. */
@NullMarked
package io.entrain.cluster.queue;

import org.jspecify.annotations.NullMarked;

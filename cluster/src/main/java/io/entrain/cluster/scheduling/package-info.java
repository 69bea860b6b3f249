/** Internal. The queue of runs. One actor, on the leading node, starts them one at a time and answers requests. */
@NullMarked
package io.entrain.cluster.scheduling;

import org.jspecify.annotations.NullMarked;

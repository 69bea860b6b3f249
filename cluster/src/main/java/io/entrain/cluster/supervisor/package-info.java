/** Internal. The actors that lead a run: the supervisor of a training or a job, its epochs, and its journal. */
@NullMarked
package io.entrain.cluster.supervisor;

import org.jspecify.annotations.NullMarked;

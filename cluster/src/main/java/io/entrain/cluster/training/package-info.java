/** Internal. The supervisor of a run, the actor that leads an epoch, and the actor that writes the files of the run. */
@NullMarked
package io.entrain.cluster.training;

import org.jspecify.annotations.NullMarked;

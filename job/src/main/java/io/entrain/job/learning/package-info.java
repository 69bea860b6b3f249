/** Internal. Trains a network on a task: from arrays of inputs and wanted outputs to a stored network with its score. */
@NullMarked
package io.entrain.job.learning;

import org.jspecify.annotations.NullMarked;

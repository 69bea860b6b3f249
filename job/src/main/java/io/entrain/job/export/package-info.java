/** Internal. Writes a trained network as files that other simulators read, with a script that runs it. */
@NullMarked
package io.entrain.job.export;

import org.jspecify.annotations.NullMarked;

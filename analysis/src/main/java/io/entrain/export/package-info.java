/** Internal. Writes a trained network as files that other simulators read, with a script that runs it. */
@NullMarked
package io.entrain.export;

import org.jspecify.annotations.NullMarked;

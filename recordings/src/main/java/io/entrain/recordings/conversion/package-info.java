/** Internal. Converts a recorded session to targets: aligns trials, bins spikes, averages over trials of a condition, and smooths. */
@NullMarked
package io.entrain.recordings.conversion;

import org.jspecify.annotations.NullMarked;

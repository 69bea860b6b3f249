/** Internal. Many trials of a small network at once, each in one block of threads. Begin with {@code BatchedTrials}. */
@NullMarked
package io.entrain.gpu.batch;

import org.jspecify.annotations.NullMarked;

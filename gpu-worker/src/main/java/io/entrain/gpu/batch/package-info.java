/** Simulates many trials of a small network at once, each in one block of threads. {@link io.entrain.gpu.batch.BatchedTrials} leads. */
@NullMarked
package io.entrain.gpu.batch;

import org.jspecify.annotations.NullMarked;

/**
 * A device for tests: runs the PTX code of the kernels on the processor. It computes exactly what the manual of PTX says, in a random order
 * of warps and blocks that a seed determines, and it refuses what a GPU would silently accept: memory that nobody wrote, addresses out of
 * bounds, races in shared memory, and barriers that some threads miss.
 */
@NullMarked
package io.entrain.gpu.ptx;

import org.jspecify.annotations.NullMarked;

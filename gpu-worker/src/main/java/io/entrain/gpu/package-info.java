/** Internal. Simulates and trains networks on NVIDIA GPUs, with the same results as processors. */
@NullMarked
package io.entrain.gpu;

import org.jspecify.annotations.NullMarked;

/** Internal. The kernels of src/main/cuda, compiled to PTX, and the memory that they share. */
@NullMarked
package io.entrain.gpu.kernel;

import org.jspecify.annotations.NullMarked;

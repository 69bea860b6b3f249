/** Internal. One GPU: its memory, its kernels and how they are started. Nothing here knows neurons. */
@NullMarked
package io.entrain.gpu.driver;

import org.jspecify.annotations.NullMarked;

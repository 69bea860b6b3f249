/** Internal. The files that commands write, and the check that they replace nothing but their own earlier results. */
@NullMarked
package io.entrain.training.output;

import org.jspecify.annotations.NullMarked;

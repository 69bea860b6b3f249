/** Internal. Arrays of real numbers in single or double precision, vector width and cache lines of the processor. */
@NullMarked
package io.entrain.engine.linalg;

import org.jspecify.annotations.NullMarked;

/** Internal. Numbers with units, and arithmetic expressions of them, such as {@code 0.1*Ncells} or {@code 5ms}. */
@NullMarked
package io.entrain.config.expression;

import org.jspecify.annotations.NullMarked;

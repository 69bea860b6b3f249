/** Internal. Linear decoders of a column or a signal of the trials, which are fitted to the spike counts of recorded training trials. */
@NullMarked
package io.entrain.fit.decoding;

import org.jspecify.annotations.NullMarked;

/** Internal. Couplings between recorded neurons, estimated from the fluctuations of single trials. Reads and prints nothing. */
@NullMarked
package io.entrain.fit.coupling;

import org.jspecify.annotations.NullMarked;

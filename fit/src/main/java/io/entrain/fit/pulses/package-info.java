/** Internal. The targets of hidden neurons, and the initial weights of a network that generates a recording after pulses. */
@NullMarked
package io.entrain.fit.pulses;

import org.jspecify.annotations.NullMarked;

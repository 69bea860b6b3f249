/** Internal. The weights and the score of a network that gets the signals of each trial. */
@NullMarked
package io.entrain.fit.signals;

import org.jspecify.annotations.NullMarked;

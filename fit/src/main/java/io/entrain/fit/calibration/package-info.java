/** Internal. Gives a network its initial input weights, and corrects its targets for the errors of pilot runs. */
@NullMarked
package io.entrain.fit.calibration;

import org.jspecify.annotations.NullMarked;

/** Internal. The outputs that are read from the spikes of a trial, the choices that follow from them, and their files. */
@NullMarked
package io.entrain.training.readout;

import org.jspecify.annotations.NullMarked;

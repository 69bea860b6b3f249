/**
 * Internal. The method of a fit: estimates the rates of a converted recording, chooses the parameters, inputs and initial weights of a
 * network for them, and calibrates its targets.
 */
@NullMarked
package io.entrain.fit;

import org.jspecify.annotations.NullMarked;

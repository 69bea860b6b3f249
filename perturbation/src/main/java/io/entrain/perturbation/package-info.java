/** Internal. Tests what a change to some neurons or synapses does: pairs of trials that differ in nothing else. */
@NullMarked
package io.entrain.perturbation;

import org.jspecify.annotations.NullMarked;

/**
 * Internal. Chooses the trial currents with which a network varies from trial to trial as a recording does. {@code RecordedVariability} is
 * the goal, {@code VariabilityErrors} says by how much a pilot run has missed it, and {@code VariabilityFit} turns both into currents.
 */
@NullMarked
package io.entrain.fit.variability;

import org.jspecify.annotations.NullMarked;

/**
 * Internal, except for what plugins use. Stimulus and target currents in mV over time, and Ricciardi's transfer function between rates and
 * currents.
 */
@NullMarked
package io.entrain.input;

import org.jspecify.annotations.NullMarked;

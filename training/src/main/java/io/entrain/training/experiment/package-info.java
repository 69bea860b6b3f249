/**
 * Internal. The files of a data directory, except checkpoints, and the generation of a network, its stimulus and its targets from
 * parameters.
 */
@NullMarked
package io.entrain.training.experiment;

import org.jspecify.annotations.NullMarked;

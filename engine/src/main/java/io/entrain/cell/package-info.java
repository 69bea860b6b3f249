/**
 * Internal, except for what plugins use. Cell models: how a neuron turns its input into spikes. A {@link io.entrain.cell.CellModel} has the
 * constants of all neurons of a network; {@link io.entrain.cell.FloatCells} has the state of those of one partition, which starts anew in
 * every trial. Their arrays have the layout that the package {@code io.entrain.engine.synapse} describes.
 */
@NullMarked
package io.entrain.cell;

import org.jspecify.annotations.NullMarked;

/** Internal. Imports the data directories of TrainSpikingNet.jl, so that its networks can be trained further. */
@NullMarked
package io.entrain.job.migration;

import org.jspecify.annotations.NullMarked;

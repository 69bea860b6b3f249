package io.entrain.input;

import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;

/** A stimulus that can be drawn a few rows at a time. It need not be stored, which matters for large networks. */
public interface GradualStimulus extends Stimulus {
  /** Begins to draw the stimulus of a range of neurons in a task (from 0). The values are the same as those of {@link #draw}. */
  Drawing begin(int task, NeuronRange range);

  /** Draws the rows of a stimulus in order. Not thread-safe. */
  interface Drawing {
    /**
     * Writes the next rows.
     *
     * @param rows written, with one value for each neuron of the range; their number is a multiple of 4, except in the last call
     */
    void next(RealArray[] rows);
  }
}

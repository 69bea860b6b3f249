package io.entrain.recordings.session.reading;

import io.entrain.recordings.session.Recording;

/**
 * What a file of arrays or a table means, in one value: spikes with their units and clocks, or bins with their axes, values and times. All
 * {@link Question}s are answered before it exists, so reading it needs no option.
 */
public interface Layout {
  Recording read(ReadingLog log);
}

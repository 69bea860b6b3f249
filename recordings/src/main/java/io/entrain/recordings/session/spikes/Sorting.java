package io.entrain.recordings.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.AreaColumn;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;

/**
 * Spikes of SpikeInterface.
 *
 * @param samples time of each spike, in samples from the beginning of its segment
 * @param unitOfSpike unit of each spike, counted from 0
 * @param segmentOfSpike segment of each spike, counted from 0
 * @param segments number of segments, which are parts of a session with separate clocks
 */
public record Sorting(double samplingHz, String[] ids, double[] samples, int[] unitOfSpike, int[] segmentOfSpike, int segments) {
  /** Creates the recording. {@code properties}: what is known of the units; without rows if nothing is. */
  public Recording recording(AttributeTable properties, ReadingOptions options, ReadingLog log) {
    ReadingOptions known = samplingHz > 0 ? options.withStatedRate(samplingHz, log) : options;
    double[] times = samples.clone();
    known.toSeconds(times, log);
    AttributeTable units = AttributeTable.ofRows(ids.length).with("id", ids);
    units = AreaColumn.added(properties.rows() == 0 ? units : units.with(properties.without("id")));
    if (segments <= 1) {
      return SpikesOfUnits.group(times, unitOfSpike, units, Trials.none(), log);
    }
    log.note("the sorting has " + segments + " segments; each is a trial");
    return SpikeLayout.ofTrials(times, unitOfSpike, units, new Trials(AttributeTable.ofRows(segments)), segmentOfSpike).read(log);
  }
}

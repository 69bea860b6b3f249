package io.entrain.metrics;

import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.metrics.SpikeLog.Chunk;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The tables {@code units} and {@code intervals/trials} of Neurodata Without Borders (NWB): the spike times of neuron after neuron, in
 * seconds. Spikes are recorded in order of time, so they are sorted here, for as many neurons at a time as fit into memory.
 */
final class NwbUnits {
  /** Spikes that are sorted at a time. */
  private static final int SORTED_AT_ONCE = 1 << 23;

  private final SpikeLog log;
  private final List<Chunk> chunks;
  /** Recorded neurons, ascending, and the number of spikes of all neurons up to each of them. */
  private final int[] neurons;
  private final long[] ends;

  NwbUnits(SpikeLog log) {
    this.log = log;
    chunks = log.chunks();
    boolean[] chosen = log.chosen();
    neurons = IntStream.range(0, chosen.length).filter(neuron -> chosen[neuron]).toArray();
    long[] counts = new long[chosen.length];
    for (Chunk chunk : chunks) {
      for (int neuron : log.neurons(chunk)) {
        counts[neuron]++;
      }
    }
    ends = new long[neurons.length];
    long total = 0;
    for (int unit = 0; unit < neurons.length; unit++) {
      total += counts[neurons[unit]];
      ends[unit] = total;
    }
  }

  private long begin(int unit) {
    return unit == 0 ? 0 : ends[unit - 1];
  }

  Hdf5Writer addTo(Hdf5Writer writer) {
    String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    List<Integer> parts = parts();
    return writer
        .attribute("/", "namespace", "core")
        .attribute("/", "neurodata_type", "NWBFile")
        .attribute("/", "nwb_version", "2.7.0")
        .text("session_description", "test trials of a simulated network")
        .text("session_start_time", now)
        .ints("units/id", neurons)
        .blocks(
            "units/spike_times", ElementType.FLOAT64, new long[] {begin(neurons.length)}, parts.size() - 1,
            part -> seconds(parts.get(part), parts.get(part + 1)))
        .longs("units/spike_times_index", ends)
        .attribute("units", "colnames", "spike_times")
        .ints("intervals/trials/id", IntStream.range(0, log.trials()).toArray())
        .doubles("intervals/trials/start_time", boundaries(0))
        .doubles("intervals/trials/stop_time", boundaries(1));
  }

  private double[] boundaries(int offset) {
    return IntStream.range(0, log.trials()).mapToDouble(trial -> log.startMs(trial + offset) / 1000).toArray();
  }

  /** Divides the units into ranges that are sorted at a time; returns the first unit of each, and the number of units. */
  private List<Integer> parts() {
    List<Integer> parts = new ArrayList<>(List.of(0));
    for (int unit = 1; unit < neurons.length; unit++) {
      if (ends[unit] - begin(parts.getLast()) > SORTED_AT_ONCE) {
        parts.add(unit);
      }
    }
    parts.add(neurons.length);
    return parts;
  }

  /** The spike times of the units {@code from .. to-1}, one unit after the other. */
  private double[] seconds(int from, int to) {
    int[] next = new int[log.chosen().length];
    for (int unit = from; unit < to; unit++) {
      next[neurons[unit]] = Math.toIntExact(begin(unit) - begin(from));
    }
    double[] sorted = new double[Math.toIntExact(begin(to) - begin(from))];
    for (Chunk chunk : chunks) {
      double[] times = log.timesMs(chunk);
      int[] ofSpike = log.neurons(chunk);
      for (int spike = 0; spike < times.length; spike++) {
        if (ofSpike[spike] >= neurons[from] && ofSpike[spike] <= neurons[to - 1]) {
          sorted[next[ofSpike[spike]]++] = times[spike] / 1000;
        }
      }
    }
    return sorted;
  }
}

package io.entrain.gpu.batch;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.engine.simulation.SimulatedTrial;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SegmentAllocator;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The results of successive trials of a group, in the memory of the host. Several threads may take their records. */
final class GroupRecords {
  /** A spike has a step and a neuron. */
  static final long SPIKE_BYTES = 2 * Integer.BYTES;

  private static final int PARTS = TrialKernels.LISTED_PARTS;

  private final TrialLayout layout;
  private final TrialGroup group;
  private final int from;
  private final int[] places;
  private final double seconds;
  private final MemorySegment spikeLists;
  private final Map<TrialArray, MemorySegment> results = new EnumMap<>(TrialArray.class);

  /**
   * Divides some memory among the results, which the caller then copies there.
   *
   * @param from the index of the first trial in the group
   * @param places the index of the first spike of each part of the trials, and the number of all spikes
   * @param seconds the share of each trial in the time of the group
   */
  GroupRecords(TrialLayout layout, TrialGroup group, int from, int[] places, MemorySegment memory, double seconds) {
    this.layout = layout;
    this.group = group;
    this.from = from;
    this.places = places;
    this.seconds = seconds;
    SegmentAllocator slices = SegmentAllocator.slicingAllocator(memory);
    spikeLists = slices.allocate(SPIKE_BYTES * places[places.length - 1]);
    TrialArray.RESULTS.forEach(array -> results.put(array, slices.allocate(group.bytes(array, from, from + size()))));
  }

  /** The index of the first trial in its run. */
  int first() {
    return group.first() + from;
  }

  int size() {
    return places.length / (2 * PARTS);
  }

  /** The steps of all spikes, followed by their neurons. */
  MemorySegment spikeLists() {
    return spikeLists;
  }

  /** One of the {@link TrialArray#RESULTS} of all these trials. */
  MemorySegment results(TrialArray array) {
    return Objects.requireNonNull(results.get(array));
  }

  /** The record of a trial, counted from the first one. */
  SimulatedTrial get(int index) {
    Probes probes = group.trial(from + index).probes();
    Probes.Sampling sampling = probes.sampling();
    float[][] averages = new float[probes.needsAverages() ? layout.time().targetRows() : 0][probes.averaged().length];
    double[][] correlations = new double[probes.periods().length][layout.neurons()];
    List<RealArray> samples =
        sampling.quantities().stream().map(_ -> RealArray.allocate(layout.precision(), sampling.times() * sampling.neurons().length))
            .toList();
    if (probes.averaged().length > 0) {
      copy(TrialArray.KEPT_AVERAGES, index, Arrays.stream(averages).map(MemorySegment::ofArray).toList());
    }
    copy(TrialArray.CORRELATIONS, index, Arrays.stream(correlations).map(MemorySegment::ofArray).toList());
    copy(TrialArray.SAMPLES, index, samples.stream().map(RealArray::segment).toList());
    return new SimulatedTrial(spikes(2 * index), spikes(2 * index + 1), averages, correlations, samples, seconds);
  }

  /** Fills some rows from an array of a trial. */
  private void copy(TrialArray array, int index, List<MemorySegment> rows) {
    long at = group.bytes(array, from, from + index);
    for (MemorySegment row : rows) {
      MemorySegment.copy(results(array), at, row, 0, row.byteSize());
      at += row.byteSize();
    }
  }

  /** Each trial has two lists: that of the network, and that of the feed-forward neurons. */
  private SimulatedSpikes spikes(int list) {
    long at = (long) places[PARTS * list] * Integer.BYTES;
    int[] steps = new int[places[PARTS * (list + 1)] - places[PARTS * list]];
    int[] neurons = new int[steps.length];
    MemorySegment.copy(spikeLists, ValueLayout.JAVA_INT_UNALIGNED, at, steps, 0, steps.length);
    MemorySegment.copy(spikeLists, ValueLayout.JAVA_INT_UNALIGNED, spikeLists.byteSize() / 2 + at, neurons, 0, neurons.length);
    return new SimulatedSpikes(steps, neurons);
  }
}

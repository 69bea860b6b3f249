package io.entrain.engine.simulation;

import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the steps up to stim_off once for trials that are {@link ProbedTrial.Twins}. In a fitted network, these steps are often half of
 * a trial, and a scan repeats each trial for all of its settings. A saved state is dropped when the last twin has begun. Thread-safe.
 */
final class SharedLeadIns {
  /** The saved states may take this fraction of the heap. Twins for which there is no room simulate all of their steps. */
  private static final double HEAP_FRACTION = 1.0 / 16;

  private final TimeConfig time;
  private final Map<ProbedTrial.Twins, Entry> entries = new HashMap<>();
  private long freeBytes = (long) (HEAP_FRACTION * Runtime.getRuntime().maxMemory());

  /** The spikes up to stim_off, and the state after that step. Arrays that have only zeros are left out of it. */
  private record LeadIn(SimulatedSpikes spikes, List<Optional<RealArray>> state) {
    long bytes() {
      return 2L * Integer.BYTES * spikes.size() + state.stream().flatMap(Optional::stream).mapToLong(a -> a.segment().byteSize()).sum();
    }
  }

  private static final class Entry {
    private int begun;
    private @Nullable LeadIn saved;
  }

  SharedLeadIns(TimeConfig time) {
    this.time = time;
  }

  /** Runs a partition that is the whole network through a trial. */
  void simulate(ResumablePartition network, ProbedTrial trial, TrialInputs inputs, RangeRecorder recorder) {
    network.begin(TrialKind.TEST, inputs, recorder);
    int stimOff = time.stimOffStep();
    LeadIn saved = begin(trial.twins());
    List<RealArray> state = trial.twins().count() > 1 && hasUsualLeadIn(trial) ? network.state().orElse(null) : null;
    if (state != null && saved != null) {
      restore(saved, state);
      network.resumed();
      recorder.addEarlier(saved.spikes);
    } else {
      network.advance(1, stimOff, true);
      if (state != null && isWanted(trial.twins())) {
        save(trial.twins(), new LeadIn(recorder.spikes(), state.stream().map(SharedLeadIns::copyUnlessZero).toList()));
      }
    }
    network.advance(stimOff + 1, time.steps(), true);
    network.end();
  }

  /** Whether nothing is changed or sampled up to stim_off. Currents are averaged only after it. */
  private boolean hasUsualLeadIn(ProbedTrial trial) {
    NeuronPerturbation change = trial.definition().perturbation();
    Probes.Sampling sampling = trial.probes().sampling();
    return (change == null || change.first() > time.stimOffStep()) && (sampling.times() == 0 || sampling.firstStep() > time.stimOffStep());
  }

  /** Counts one of some twins as begun, and returns their lead-in if it was saved. */
  private synchronized @Nullable LeadIn begin(ProbedTrial.Twins twins) {
    Entry entry = entries.computeIfAbsent(twins, _ -> new Entry());
    if (++entry.begun == twins.count()) {
      entries.remove(twins);
      freeBytes += entry.saved == null ? 0 : entry.saved.bytes();
    }
    return entry.saved;
  }

  private synchronized boolean isWanted(ProbedTrial.Twins twins) {
    Entry entry = entries.get(twins);
    return entry != null && entry.saved == null && freeBytes > 0;
  }

  private synchronized void save(ProbedTrial.Twins twins, LeadIn leadIn) {
    Entry entry = entries.get(twins);
    if (entry != null && entry.saved == null) {
      entry.saved = leadIn;
      freeBytes -= leadIn.bytes();
    }
  }

  private static Optional<RealArray> copyUnlessZero(RealArray array) {
    RealArray copy = RealArray.allocate(array.precision(), array.length());
    if (copy.segment().mismatch(array.segment()) < 0) {
      return Optional.empty();
    }
    copy.copyFrom(array, 0);
    return Optional.of(copy);
  }

  private static void restore(LeadIn saved, List<RealArray> state) {
    for (int i = 0; i < state.size(); i++) {
      RealArray array = state.get(i);
      saved.state.get(i).ifPresentOrElse(values -> array.copyFrom(values, 0), array::clear);
    }
  }
}

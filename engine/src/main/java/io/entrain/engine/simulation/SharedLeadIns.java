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

  private final NetworkModel model;
  private final TimeConfig time;
  private final Map<ProbedTrial.Twins, Entry> entries = new HashMap<>();
  private long freeBytes = (long) (HEAP_FRACTION * Runtime.getRuntime().maxMemory());

  /** The draws of a trial, its spikes up to stim_off, and the state after that step, without the arrays that have only zeros. */
  private record LeadIn(DrawnInputs.Draws draws, SimulatedSpikes spikes, List<Optional<RealArray>> state) {
    long bytes() {
      return draws.bytes() + spikes.bytes()
          + state.stream().flatMap(Optional::stream).mapToLong(array -> array.segment().byteSize()).sum();
    }
  }

  private static final class Entry {
    private int begun;
    private @Nullable LeadIn saved;
  }

  SharedLeadIns(NetworkModel model) {
    this.model = model;
    time = model.time();
  }

  /** Runs a partition that is the whole network through a trial, and returns the inputs of the trial. */
  DrawnInputs simulate(ResumablePartition network, ProbedTrial trial, RangeRecorder recorder) {
    LeadIn saved = begin(trial.twins());
    DrawnInputs.Draws draws = saved == null ? new DrawnInputs.Draws() : saved.draws;
    DrawnInputs inputs = new DrawnInputs(model, trial.definition(), draws);
    SimulatedSpikes _ = inputs.inputSpikes(); // one loop draws them faster than the steps would
    network.begin(TrialKind.TEST, inputs, recorder);
    int stimOff = time.stimOffStep();
    List<RealArray> state = trial.twins().count() > 1 && hasUsualLeadIn(trial) ? network.state().orElse(null) : null;
    if (state != null && saved != null) {
      restore(saved, state);
      network.resumed();
      recorder.addEarlier(saved.spikes);
    } else {
      network.advance(1, stimOff, true);
      if (state != null && isWanted(trial.twins())) {
        save(trial.twins(), new LeadIn(draws, recorder.spikes(), state.stream().map(SharedLeadIns::copyUnlessZero).toList()));
      }
    }
    network.advance(stimOff + 1, time.steps(), true);
    network.end();
    return inputs;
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

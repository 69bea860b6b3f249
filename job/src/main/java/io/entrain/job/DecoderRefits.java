package io.entrain.job;

import io.entrain.comparison.RecordingFile;
import io.entrain.engine.parallel.Lazy;
import io.entrain.fit.decoding.Decoder;
import io.entrain.fit.decoding.DecoderTraining;
import io.entrain.perturbation.SparedReadouts;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.readout.Readout;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Fits the decoder of a network again without the perturbed units, to the same recorded trials. Thread-safe. */
final class DecoderRefits implements SparedReadouts {
  private final Readout full;
  private final Lazy<Optional<RecordingFile>> recording;
  private final Lazy<Optional<RecordedDecoding>> recorded;
  private final Map<BitSet, Optional<Readout>> refits = new HashMap<>();

  /** {@code given}: where the recording is now; null: where the provenance says. It is read when the first decoder is asked for. */
  DecoderRefits(Readout full, StoredNetwork network, @Nullable RecordingFile given) {
    this.full = full;
    recording = new Lazy<>(() -> LearnedRecording.find(network, given));
    recorded = new Lazy<>(() -> recording.get().map(file -> {
      int fold = LearnedRecording.heldOutFold(network.provenance()).orElse(0);
      return RecordedDecoding.of(file, fold, set -> DecoderTraining.of(set, full));
    }));
  }

  @Override
  public String whyNone() {
    return recording.get().isPresent()
        ? SparedReadouts.super.whyNone()
        : "a decoder of the spared units needs the recording, which is missing or has changed; name it with `recording`";
  }

  @Override
  public synchronized Optional<Readout> without(BitSet perturbed) {
    int units = full.weights().neurons();
    BitSet omitted = perturbed.get(0, units);
    return omitted.cardinality() == units ? Optional.empty() : refits.computeIfAbsent(omitted, this::refit);
  }

  private Optional<Readout> refit(BitSet omitted) {
    return recorded.get().map(trials -> {
      Decoder decoder = trials.training().fitWithout(omitted);
      return decoder.readout(decoder.score(trials.heldOutTrials()), full.notes());
    });
  }
}

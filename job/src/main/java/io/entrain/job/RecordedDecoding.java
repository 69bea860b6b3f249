package io.entrain.job;

import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.decoding.DecodedTrial;
import io.entrain.fit.decoding.DecoderTraining;
import io.entrain.recordings.ConvertedRecording.Session;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * The recorded trials to which the decoders of a fit are fitted, and those in which they are scored.
 *
 * @param heldOut the held-out trials without a stimulation that have a value, by their rows in the table of trials
 */
public record RecordedDecoding(DecoderTraining training, SequencedMap<Integer, DecodedTrial> heldOut) {
  /** {@code heldOutFold}: from 1; 0: none. */
  public static RecordedDecoding of(RecordingFile recording, int heldOutFold, Function<TrainingSet, DecoderTraining> chosen) {
    DecoderTraining training = chosen.apply(TrainingSet.of(recording, heldOutFold, List.of()));
    Session description = recording.session();
    SessionTrials session = recording.trials(heldOutFold).getFirst();
    SpikeTrains stored = session.read();
    int[] rows = session.part().storedRows(description);
    SequencedMap<Integer, DecodedTrial> heldOut = new LinkedHashMap<>();
    for (int i = 0; i < rows.length; i++) {
      SpikeTrains.Trial trial = stored.trials().get(i);
      int row = rows[i];
      if (trial.fold() == heldOutFold - 1 && trial.task() < description.undisturbedTasks()) {
        training.variable().wanted().apply(row).ifPresent(wanted -> heldOut.put(row, new DecodedTrial(trial, stored.binMs(), wanted, 1)));
      }
    }
    return new RecordedDecoding(training, heldOut);
  }

  public List<DecodedTrial> heldOutTrials() {
    return List.copyOf(heldOut.values());
  }
}

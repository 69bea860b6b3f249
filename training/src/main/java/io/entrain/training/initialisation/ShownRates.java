package io.entrain.training.initialisation;

import io.entrain.config.ExperimentConfig;
import io.entrain.input.RecordedCurrents;
import io.entrain.input.TargetCurrents;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.RecordedTableReader;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.TargetSource;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.TrialRates;
import io.entrain.training.experiment.TargetPlan;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The recorded rates with which figures compare those of the network. If {@code entrain convert} wrote the file, they are means over all
 * trials, smoothed in a known way; the network may learn other rates: of a part of the trials, or estimated.
 *
 * @param rates rate of each neuron, Hz, also of those that are not trained
 * @param trials what is known of the recorded trials
 */
record ShownRates(TargetCurrents rates, Optional<RecordedTrials> trials) {
  static ShownRates of(ExperimentConfig config, TargetPlan.Recording recording) {
    TargetSource source = recording.source();
    Path file = source.files().getFirst();
    Optional<Session> session = ConvertedRecording.session(file);
    if (session.isEmpty() || source.rows().isPresent()) {
      return new ShownRates(recording.recorded(), Optional.empty());
    }
    int neurons = source.neuronMap().isPresent() ? config.population().neurons() : recording.tables().columns();
    double[][] tables = TrialRates.of(file, session.get()).map(rates -> rates.toArray(double[][]::new))
        .orElseGet(
            () -> RecordedTableReader
                .read(source.from(ConvertedRecording.RATES), config.time().targetRows(), neurons).tables());
    return new ShownRates(
        new RecordedCurrents(tables, session.get().neurons().rows(), recording.recordedColumn()),
        Optional.of(TrialEvents.describe(file, session.get())));
  }
}

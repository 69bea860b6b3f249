package io.entrain.fit;

import io.entrain.comparison.RecordingFile;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.events.AlignmentCheck;
import io.entrain.fit.rates.EstimatedRates;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.TrialRates;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The file from which the network of a fit is initialised. It has the form of the recording, without folds and spikes. Its targets are the
 * estimated rates, and it keeps the PSTHs of all trials for figures.
 */
public final class EstimatedRatesFile {
  private EstimatedRatesFile() {}

  /** Writes the file and returns true, unless the recording itself says what is to be learned. */
  public static boolean write(Path file, EstimatedRates rates, RecordingFile recording, AlignmentCheck alignment) {
    Optional<RateTable> targets = rates.targets();
    if (targets.isEmpty() && rates.stimulations().stream().allMatch(Stimulation::learned)) {
      return false;
    }
    Map<String, String> settings = new HashMap<>();
    settings.put(TrialEvents.CHOSEN, rates.events().stream().map(TrialEvents.Event::column).collect(Collectors.joining("\n")));
    alignment.betterEvent().ifPresent(note -> settings.put(TrialEvents.ALIGNMENT_NOTE, note));
    ConvertedRecording.Session session = rates.session();
    new ConvertedRecording(
        session.neurons(), session.trials(), session.tasks(), session.timing(), shown(rates, recording.path()).stored(), List.of(),
        Optional.empty(), session.stimulations(), rates.provenance(settings)).write(file, targets.orElseGet(rates::table).stored());
    return true;
  }

  /** The rates that figures show. Without spikes, each bin of the recording is repeated as often as the estimate has rows in it. */
  private static RateTable shown(EstimatedRates rates, Path recording) {
    int rows = rates.rows();
    return TrialRates.of(recording, rates.session()).map(tables -> RateTable.ofStoredDoubles(tables, rates.neurons())).orElseGet(() -> {
      RateTable psths = RateTable.ofStored(ConvertedRecording.rates(recording), rates.neurons());
      return RateTable.of(rates.tasks(), rows, rates.neurons(), (task, row, neuron) -> psths.hz(task, row * psths.bins() / rows, neuron));
    });
  }
}

package io.entrain.cli;

import io.entrain.Entrain;
import io.entrain.Weights;
import io.entrain.cli.DeterminedWeights.OfCheckpoint;
import io.entrain.comparison.SpikeTrains;
import io.entrain.config.ConfigException;
import io.entrain.conversion.RecordedNetwork;
import io.entrain.coupling.CouplingEstimate;
import io.entrain.coupling.CouplingEstimate.Determined;
import io.entrain.coupling.CouplingEstimate.NotDetermined;
import io.entrain.coupling.CouplingEstimator;
import io.entrain.coupling.Couplings;
import io.entrain.coupling.HeldOutTrials;
import io.entrain.coupling.SynapticWeights;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.metrics.SpikeFormat;
import io.entrain.recording.ConvertedRecording;
import io.entrain.simulation.NetworkModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds out whether the weights of a network predict single trials of the recording that it has learned.
 *
 * @param fold fold that was held out, from 1; 0: none
 */
record SingleTrialReport(Path directory, Path recording, int fold, Screen screen) {
  private static final String LOOP = "checkpoint_loop";

  /** Judges the network that was tested last, and the newest one. Prints the result, and keeps it in the data directory. */
  void run() {
    boolean known = fold == 0 && !DeterminedWeights.read(directory).scores().isEmpty(); // from an earlier comparison
    if (known || !DeterminedWeights.learnedRecording(directory)) {
      return;
    }
    int tested = testedLoop();
    DeterminedWeights result = ProgressDisplay.during(screen, "estimating couplings from single trials", () -> judge(tested));
    result.write(directory);
    result.scores().stream().filter(each -> each.loop() == tested).map(OfCheckpoint::score).forEach(
        score -> screen.detail(
            String.format(
                Locale.ROOT,
                "correlation of fluctuations in held-out trials with those that the weights predict: %.3f (by chance %.3f); "
                    + "couplings estimated from the recording reach %.3f",
                score.network(), score.chance(), score.couplings())));
    DeterminedWeights.warn(directory, tested, screen);
  }

  private int testedLoop() {
    try (Hdf5File spikes = Hdf5File.open(directory.resolve(SpikeFormat.SONATA.fileName()))) {
      return spikes.hasAttribute("/", LOOP) ? Math.toIntExact(spikes.integer("/", LOOP)) : 0;
    }
  }

  private DeterminedWeights judge(int tested) {
    if (fold == 0) {
      return DeterminedWeights.unknown("no trials were held out to compare it with; convert with --folds, and compare with --fold");
    }
    Optional<ConvertedRecording.Session> session = ConvertedRecording.session(recording);
    if (session.filter(known -> known.neurons().rows() > RecordedNetwork.MOST_COUPLED).isPresent()) {
      return DeterminedWeights.unknown(
          "couplings are estimated for up to " + RecordedNetwork.MOST_COUPLED + " neurons only; choose some (convert --keep-units)");
    }
    int undisturbed = session.map(ConvertedRecording.Session::undisturbedTasks).orElse(Integer.MAX_VALUE);
    SpikeTrains recorded = SpikeTrains.read(recording).select(trial -> trial.task() < undisturbed);
    HeldOutTrials heldOut = new HeldOutTrials(recorded, fold);
    CouplingEstimate estimate = CouplingEstimator.estimate(recorded.select(trial -> trial.fold() != fold - 1));
    return switch (estimate) {
      case NotDetermined(String reason) -> DeterminedWeights.unknown(reason);
      case Determined(Couplings couplings) -> heldOut.exist()
          ? scores(tested, heldOut, couplings, recorded.neurons())
          : DeterminedWeights.unknown("no task has both trials that were learned and trials that were held out");
    };
  }

  /** Of the newest checkpoint, and of the tested one if it is another. */
  private DeterminedWeights scores(int tested, HeldOutTrials heldOut, Couplings couplings, int neurons) {
    try {
      Entrain network = Entrain.open(directory);
      NetworkModel model = Experiment.read(ExperimentDirectory.open(directory)).model();
      Weights newest = network.weights();
      List<Weights> judged =
          tested == 0 || tested == newest.loop() ? List.of(newest) : List.of(network.weights(Integer.toString(tested)), newest);
      return new DeterminedWeights(
          judged.stream()
              .map(weights -> new OfCheckpoint(weights.loop(), heldOut.score(couplings, SynapticWeights.of(model, weights.synapses(), neurons))))
              .toList(),
          "");
    } catch (ConfigException | DataFileException e) {
      return DeterminedWeights.unknown("its weights cannot be read, because " + e.getMessage());
    }
  }
}

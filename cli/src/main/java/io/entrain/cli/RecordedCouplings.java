package io.entrain.cli;

import io.entrain.comparison.SpikeTrains;
import io.entrain.config.ExperimentConfig;
import io.entrain.conversion.CouplingStart;
import io.entrain.conversion.RatesToLearn;
import io.entrain.conversion.RecordedNetwork;
import io.entrain.coupling.CouplingEstimate;
import io.entrain.coupling.CouplingEstimator;
import io.entrain.coupling.Couplings;
import io.entrain.experiment.NeuronChoice;
import io.entrain.initialisation.InitOptions;
import io.entrain.initialisation.WiringOptions;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.Stimulation;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The couplings between the neurons of a recording with which a network begins, if the recording determines them. */
final class RecordedCouplings {
  /**
   * What the user wants.
   *
   * @param estimated whether couplings are estimated at all
   * @param excitatory condition on the excitatory neurons; null: the recording decides
   */
  record Wanted(boolean estimated, @Nullable String excitatory) {
    /** Couplings of a recording that also decides which neurons excite others. */
    static final Wanted DEFAULT = new Wanted(true, null);
  }

  private final Path recording;
  private final int heldOut;
  private final Wanted wanted;
  private final int[] signs;
  /** Those that are learned. */
  private final List<Stimulation> stimulations;
  private final Set<Integer> predicted;
  private final int tasks;
  private final Screen screen;

  /** The last estimate; null: there is none. */
  private @Nullable CouplingEstimate estimate;

  /**
   * @param recording a file that {@code entrain convert} wrote
   * @param heldOut fold that is not used, from 1; 0: none
   * @param predicted names of stimulations that are not used
   */
  RecordedCouplings(Path recording, int heldOut, Wanted wanted, List<String> predicted, Screen screen) {
    this.recording = recording;
    this.heldOut = heldOut;
    this.wanted = wanted;
    this.screen = screen;
    ConvertedRecording.Session session = ConvertedRecording.session(recording).orElseThrow();
    stimulations = session.stimulations().stream().filter(each -> !predicted.contains(each.name())).toList();
    this.predicted =
        session.stimulations().stream().filter(each -> predicted.contains(each.name())).map(Stimulation::task).collect(Collectors.toSet());
    tasks = session.undisturbedTasks();
    signs = new int[session.neurons().rows()];
    if (wanted.excitatory() != null) {
      boolean[] matches = session.neurons().matching("--excitatory", wanted.excitatory());
      Arrays.setAll(signs, neuron -> matches[neuron] ? 1 : -1);
    }
  }

  /** Those for the options of {@code entrain init}; empty if they do not ask for a network that learns all of a recording. */
  static Optional<RecordedCouplings> of(InitOptions options, int heldOut, Screen screen) {
    WiringOptions wiring = options.wiring();
    boolean free = wiring.plastic().isEmpty() && wiring.connect().isEmpty() && options.neurons().equals(NeuronChoice.ALL);
    return InitSources.recording(options)
        .filter(_ -> free && options.targets() != null && options.targets().neuronMap().isEmpty())
        .map(file -> new RecordedCouplings(file, heldOut, new Wanted(true, wiring.excitatory().orElse(null)), List.of(), screen));
  }

  /** Estimates couplings, and chooses the parameters of a network that can begin with them. */
  String parameters(RatesToLearn rates, RecordedNetwork.Inputs inputs) {
    estimate(OptionalDouble.empty());
    if (known().isEmpty() && wanted.excitatory() == null) {
      screen.text("note: it is not known which neurons excite, so each may both excite and inhibit. If you know them: --excitatory");
    }
    OptionalInt count =
        wanted.excitatory() == null ? OptionalInt.empty() : OptionalInt.of((int) Arrays.stream(signs).filter(sign -> sign > 0).count());
    return RecordedNetwork.parameters(rates, inputs, known(), count);
  }

  /**
   * Adds couplings to the options of an initialisation, if the recording determines them and the parameters allow it.
   *
   * @param loops number of training loops that are planned for each task
   */
  InitOptions addTo(InitOptions options, ExperimentConfig config, int loops) {
    OptionalDouble tauMs = CouplingStart.tauMs(config);
    if (tauMs.isPresent()
        && !(estimate instanceof CouplingEstimate.NotDetermined)
        && known().filter(couplings -> couplings.tauMs() == tauMs.getAsDouble()).isEmpty()) {
      estimate(tauMs);
    }
    Optional<Couplings> known = known();
    if (tauMs.isEmpty() || known.isEmpty()) {
      return wanted.excitatory() == null ? options : options.with(WiringOptions.excitatory(wanted.excitatory()));
    }
    return options.with(WiringOptions.of(CouplingStart.of(known.get(), config, loops * tasks)));
  }

  private Optional<Couplings> known() {
    return estimate instanceof CouplingEstimate.Determined(Couplings couplings) ? Optional.of(couplings) : Optional.empty();
  }

  private void estimate(OptionalDouble tauMs) {
    if (!wanted.estimated() || !ConvertedRecording.hasTrials(recording)) {
      return;
    }
    if (signs.length > RecordedNetwork.MOST_COUPLED) {
      screen.text(
          "note: couplings are estimated for up to " + RecordedNetwork.MOST_COUPLED + " neurons; only mean responses are learned");
      return;
    }
    CouplingEstimate result = ProgressDisplay.during(screen, "estimating couplings between neurons", () -> {
      SpikeTrains trials =
          SpikeTrains.read(recording).select(trial -> trial.fold() != heldOut - 1 && !predicted.contains(trial.task()));
      return CouplingEstimator.estimate(trials, signs, stimulations, tauMs);
    });
    if (result instanceof CouplingEstimate.NotDetermined(String reason)) {
      screen.text("note: the recording does not determine couplings between neurons: " + reason + "; only mean responses are learned");
    }
    estimate = result;
  }
}

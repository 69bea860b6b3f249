package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.coupling.CouplingEstimate;
import io.entrain.coupling.Couplings;
import io.entrain.fit.CouplingStart;
import io.entrain.fit.RatesToLearn;
import io.entrain.fit.RecordedNetwork;
import io.entrain.initialisation.InitOptions;
import io.entrain.initialisation.WiringOptions;
import io.entrain.metrics.TestResults;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.Stimulation;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The couplings between the neurons of a recording with which a network begins, if the recording determines them. */
final class RecordedCouplings {
  private final Estimates estimates;
  private final boolean estimated;
  private final @Nullable String excitatory;
  private final AttributeTable neurons;
  private final int[] signs;
  /** The stimulations that are included in training. */
  private final List<Stimulation> stimulations;
  private final Set<Integer> predicted;
  private final int tasks;
  private final Reporter reporter;

  /** The last estimate; null: there is none. */
  private @Nullable CouplingEstimate estimate;

  /** Whether that estimate is from the undisturbed trials alone, without known signs or a given time constant. */
  private boolean unconstrained;

  /**
   * @param estimated whether couplings are estimated at all
   * @param excitatory condition on the excitatory neurons; null: the recording decides
   * @param predicted names of stimulations that are not used
   */
  RecordedCouplings(Estimates estimates, boolean estimated, @Nullable String excitatory, List<String> predicted, Reporter reporter) {
    this.estimates = estimates;
    this.estimated = estimated;
    this.excitatory = excitatory;
    this.reporter = reporter;
    ConvertedRecording.Session session = ConvertedRecording.session(estimates.recording()).orElseThrow();
    stimulations = session.stimulations().stream().filter(each -> !predicted.contains(each.name())).toList();
    this.predicted =
        session.stimulations().stream().filter(each -> predicted.contains(each.name())).map(Stimulation::task).collect(Collectors.toSet());
    tasks = session.undisturbedTasks();
    neurons = session.neurons();
    signs = new int[neurons.rows()];
    if (excitatory != null) {
      boolean[] matches = neurons.matching("`excitatory`", excitatory);
      Arrays.setAll(signs, neuron -> matches[neuron] ? 1 : -1);
    }
  }

  /** Estimates couplings, and returns the parameters of the networks that may learn the rates, the usual one first. There are several
   * only with cues, which most networks cannot bridge with the fast synapses of their couplings.
   */
  List<String> candidates(RatesToLearn rates, RecordedNetwork.Inputs inputs, GivenSettings settings, Path directory) {
    estimate(OptionalDouble.empty());
    if (determined().isEmpty() && excitatory == null) {
      warn("it is not known which neurons excite, so each may both excite and inhibit. If you know them, select them with `excitatory`");
    }
    OptionalInt count =
        excitatory == null ? OptionalInt.empty() : OptionalInt.of((int) Arrays.stream(signs).filter(sign -> sign > 0).count());
    Optional<String> coupled = determined().map(found -> RecordedNetwork.parameters(rates, inputs, Optional.of(found), count));
    if (coupled.isPresent() && !allowsCouplings(coupled.get(), settings, directory)) {
      warn("a network with the parameters of `set` cannot begin with couplings; only mean responses are learned");
      coupled = Optional.empty();
    }
    return inputs == RecordedNetwork.Inputs.CUES
        ? Stream.concat(RecordedNetwork.bridgingCues(rates, count).stream(), coupled.stream()).toList()
        : List.of(coupled.orElseGet(() -> RecordedNetwork.parameters(rates, inputs, Optional.empty(), count)));
  }

  private static boolean allowsCouplings(String parameters, GivenSettings settings, Path directory) {
    try {
      String text = "seed = 1\n" + parameters + String.join("\n", settings.lines());
      return CouplingStart.tauMs(ConfigLoader.parse(text, directory).experiment()).isPresent();
    } catch (ConfigException _) {
      return true; // the error is reported, with its place, when the file and the settings are read
    }
  }

  /**
   * Adds couplings to the options of an initialisation, if the recording determines them and the parameters allow it.
   *
   * @param loops number of training loops that are planned for each task
   * @param listener is told if couplings are weakened
   */
  InitOptions addTo(InitOptions options, ExperimentConfig config, int loops, Reporter listener) {
    OptionalDouble tauMs = CouplingStart.tauMs(config);
    if (tauMs.isPresent()
        && !(estimate instanceof CouplingEstimate.NotDetermined)
        && determined().filter(found -> found.tauMs() == tauMs.getAsDouble()).isEmpty()) {
      estimate(tauMs);
    }
    Optional<Couplings> couplings = determined();
    if (tauMs.isEmpty() || couplings.isEmpty()) {
      return excitatory == null ? options : options.with(WiringOptions.excitatory(excitatory));
    }
    return options.with(
        WiringOptions.of(
            CouplingStart.of(
                couplings.get(), config, loops * tasks, heldGroups(config), message -> listener.warn(Warning.Kind.COUPLINGS, message))));
  }

  /**
   * The neurons of each area, and those of each stimulation. What they send in sum is what silencing them takes away, and mean responses
   * say nothing about it. Only tiled inputs can make up for a mean current that is held.
   */
  private List<BitSet> heldGroups(ExperimentConfig config) {
    if (!RecordedNetwork.isToldTheTask(config)) {
      return List.of();
    }
    Map<String, BitSet> areas = new TreeMap<>();
    for (int neuron = 0; neuron < neurons.rows(); neuron++) {
      areas.computeIfAbsent(area(neuron), _ -> new BitSet()).set(neuron);
    }
    return Stream.concat(areas.values().stream(), stimulations.stream().map(Stimulation::neurons)).distinct().toList();
  }

  private String area(int neuron) {
    return neurons.textOr(TestResults.AREA, neuron, "");
  }

  private void warn(String message) {
    reporter.warn(Warning.Kind.COUPLINGS, message);
  }

  /** The estimate, if it is the one that {@link SingleTrialCheck} would compute. */
  Optional<CouplingEstimate> baseline() {
    return Optional.ofNullable(unconstrained ? estimate : null);
  }

  private Optional<Couplings> determined() {
    return estimate instanceof CouplingEstimate.Determined(Couplings couplings) ? Optional.of(couplings) : Optional.empty();
  }

  private void estimate(OptionalDouble tauMs) {
    if (!estimated || !ConvertedRecording.hasTrials(estimates.recording())) {
      return;
    }
    CouplingEstimate result =
        reporter.during("estimating couplings between neurons", () -> estimates.couplings(signs, predicted, stimulations, tauMs));
    if (result instanceof CouplingEstimate.NotDetermined(String reason)) {
      warn("the recording does not determine couplings between neurons: " + reason + "; only mean responses are learned");
    }
    estimate = result;
    unconstrained = tauMs.isEmpty() && excitatory == null && stimulations.isEmpty();
  }
}

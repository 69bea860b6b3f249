package io.entrain.fit.network;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.GivenSettings;
import io.entrain.coupling.CouplingEstimate;
import io.entrain.coupling.CouplingWeights;
import io.entrain.coupling.Couplings;
import io.entrain.coupling.WeakenedLoops;
import io.entrain.experiment.ConstantsFactory;
import io.entrain.experiment.ProgressListener;
import io.entrain.experiment.TargetPlan;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.data.TrainingTrials;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.rates.RatesToLearn;
import io.entrain.initialisation.InitOptions;
import io.entrain.initialisation.WiringOptions;
import io.entrain.linalg.BitSets;
import io.entrain.metrics.TestResults;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.SessionNotes;
import io.entrain.recording.SessionPart;
import io.entrain.recording.Stimulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The couplings between the neurons of a recording with which a network begins, if the recording determines them. */
public final class RecordedCouplings {
  private final Estimates estimates;
  private final boolean estimated;
  private final @Nullable String excitatory;
  private final AttributeTable neurons;
  private final int[] signs;
  /** The stimulations that are included in training. */
  private final List<Stimulation> stimulations;
  private final int tasks;
  private final ProgressListener listener;
  private final CouplingOutcome.Listener outcomes;

  /** The number of neurons in the largest session. */
  private final int simultaneous;

  /** Whether couplings have been estimated, and the result of the last estimate. */
  private boolean tried;
  private Optional<SessionCouplings> determined = Optional.empty();

  /**
   * @param estimated whether couplings are estimated at all
   * @param excitatory condition on the excitatory neurons; null: the recording decides
   */
  public RecordedCouplings(
      Estimates estimates, boolean estimated, @Nullable String excitatory, ProgressListener listener,
      CouplingOutcome.Listener outcomes) {
    this.estimates = estimates;
    this.estimated = estimated;
    this.excitatory = excitatory;
    this.listener = listener;
    this.outcomes = outcomes;
    ConvertedRecording.Session session = estimates.training().description();
    stimulations = estimates.training().learnedStimulations();
    tasks = session.undisturbedTasks();
    neurons = session.neurons();
    simultaneous = SessionPart.of(session).stream().mapToInt(part -> part.neurons().length).max().orElseThrow();
    signs = new int[neurons.rows()];
    if (excitatory != null) {
      boolean[] matches = neurons.matching("`excitatory`", excitatory);
      Arrays.setAll(signs, neuron -> matches[neuron] ? 1 : -1);
    }
  }

  /** Estimates couplings, and returns the parameters of the networks that may learn the rates, the usual one first. There are several
   * only with cues, which most networks cannot bridge with the fast synapses of their couplings.
   */
  public List<String> candidates(
      RatesToLearn rates, RecordedNetwork.Inputs inputs, GivenSettings settings, Path directory, DesignOverrides overrides) {
    estimate(RecordedNetwork.requiredDecayMs(rates, inputs));
    if (determined.isEmpty() && excitatory == null) {
      outcomes.occurred(
          CouplingOutcome.SIGNS_UNKNOWN,
          "it is not known which neurons excite, so each may both excite and inhibit. If you know them, select them with `excitatory`");
    }
    OptionalInt count =
        excitatory == null ? OptionalInt.empty() : OptionalInt.of((int) Arrays.stream(signs).filter(sign -> sign > 0).count());
    Optional<String> coupled = determined.map(_ -> RecordedNetwork.parameters(rates, inputs, determined, count, overrides));
    if (coupled.isPresent() && !allowsCouplings(coupled.get(), settings, directory)) {
      outcomes.occurred(
          CouplingOutcome.PREVENTED_BY_PARAMETERS,
          "a network with the parameters of `set` cannot begin with couplings; only mean responses are learned");
      coupled = Optional.empty();
    }
    return inputs == RecordedNetwork.Inputs.CUES
        ? Stream.concat(RecordedNetwork.bridgingCues(rates, count, overrides).stream(), coupled.stream()).toList()
        : List.of(coupled.orElseGet(() -> RecordedNetwork.parameters(rates, inputs, Optional.empty(), count, overrides)));
  }

  private boolean allowsCouplings(String parameters, GivenSettings settings, Path directory) {
    return RecordedNetwork.parse(parameters, settings, directory).map(config -> CouplingStart.tauMs(config, simultaneous).isPresent())
        .orElse(true); // the error is reported, with its place, when the file and the settings are read
  }

  /** Whether a network with these parameters can begin with couplings. They are estimated again if it has another time constant. */
  public boolean estimateFor(ExperimentConfig config) {
    OptionalDouble tauMs = CouplingStart.tauMs(config, simultaneous);
    if (tauMs.isPresent() && (!tried || determined.filter(found -> found.tauMs() != tauMs.getAsDouble()).isPresent())) {
      estimate(tauMs);
    }
    return tauMs.isPresent() && determined.isPresent();
  }

  /**
   * Adds the couplings of {@link #estimateFor} to the options of an initialisation, if the design begins with them.
   *
   * @param ofNetwork is told if couplings are weakened
   */
  public InitOptions addTo(InitOptions options, ExperimentConfig config, FitDesign design, CouplingOutcome.Listener ofNetwork) {
    if (!design.start().couplings()) {
      return excitatory == null ? options : options.with(WiringOptions.excitatory(excitatory));
    }
    Consumer<String> weakened = message -> ofNetwork.occurred(CouplingOutcome.WEAKENED, message);
    BitSet stimulated =
        BitSets.of(stimulations.stream().filter(_ -> design.start().stimulations()).flatMapToInt(each -> each.neurons().stream()));
    return options.with(
        WiringOptions.of(CouplingStart.of(determined.orElseThrow(), config, design, tasks, heldGroups(design), stimulated, weakened)));
  }

  /**
   * The neurons of each area, and those of each stimulation. What they send in sum is what silencing them takes away, and mean responses
   * say nothing about it. Only tiled inputs can make up for a mean current that is held.
   */
  private List<BitSet> heldGroups(FitDesign design) {
    if (!design.start().inputsCarryResponses()) {
      return List.of();
    }
    Map<String, BitSet> areas = new TreeMap<>();
    for (int neuron = 0; neuron < neurons.rows(); neuron++) {
      areas.computeIfAbsent(area(neuron), _ -> new BitSet()).set(neuron);
    }
    return Stream.concat(areas.values().stream(), stimulations.stream().map(Stimulation::neurons)).distinct().toList();
  }

  /** What the limit on the loop gain does in a network of a single session; empty if the recording determines no couplings. */
  public Optional<WeakenedLoops> weakenedLoops(ExperimentConfig config, FitDesign design) {
    TrainingTrials session = estimates.training().sessions().getFirst();
    return estimate(session, CouplingStart.tauMs(config, simultaneous)).ifDetermined()
        .map(
            found -> CouplingWeights
                .weakenedLoops(found, TargetPlan.transfers(config, ConstantsFactory.noiseStrength(config)), design.start().maxLoopGain()));
  }

  private String area(int neuron) {
    return neurons.textOr(TestResults.AREA, neuron, "");
  }

  /** Without a time constant, each session finds its best one, and the median of these holds for all. */
  private void estimate(OptionalDouble tauMs) {
    List<TrainingTrials> sessions = estimates.training().sessions();
    if (!estimated || sessions.isEmpty()) {
      return;
    }
    IntConsumer progress = done -> listener.advanced("estimating couplings between neurons", done, sessions.size());
    double[] tausMs = SessionPart.map(sessions, session -> estimate(session, tauMs), progress).stream()
        .flatMap(result -> result.ifDetermined().stream()).mapToDouble(Couplings::tauMs).sorted().toArray();
    List<CouplingEstimate> results = SessionPart.map(sessions, session -> {
      CouplingEstimate own = estimate(session, tauMs);
      boolean differs = own.ifDetermined().filter(found -> found.tauMs() != tausMs[tausMs.length / 2]).isPresent();
      return differs ? estimate(session, OptionalDouble.of(tausMs[tausMs.length / 2])) : own;
    }, progress);
    List<SessionCouplings.Part> parts = new ArrayList<>();
    SessionNotes notes = new SessionNotes();
    for (int i = 0; i < results.size(); i++) {
      SessionPart part = sessions.get(i).part();
      parts.add(new SessionCouplings.Part(part, results.get(i).ifDetermined()));
      if (results.get(i) instanceof CouplingEstimate.NotDetermined(String why)) {
        notes.add(part.name(), "the recording does not determine couplings between neurons: " + why + "; only mean responses are learned");
      }
    }
    notes.lines().forEach(line -> outcomes.occurred(CouplingOutcome.NOT_DETERMINED, line));
    tried = true;
    determined = SessionCouplings.of(parts, signs);
  }

  /** A stimulation of all neurons of a session, or of none, says nothing about its couplings. */
  private CouplingEstimate estimate(TrainingTrials session, OptionalDouble tauMs) {
    int[] own = session.part().neurons();
    List<Stimulation> informative = session.part().stimulations(stimulations).stream()
        .filter(stimulation -> !stimulation.neurons().isEmpty() && stimulation.neurons().cardinality() < own.length).toList();
    return estimates.couplings(session, Arrays.stream(own).map(neuron -> signs[neuron]).toArray(), informative, tauMs);
  }
}

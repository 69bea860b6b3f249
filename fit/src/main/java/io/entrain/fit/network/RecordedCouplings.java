package io.entrain.fit.network;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.linalg.BitSets;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.fit.coupling.CouplingEstimate;
import io.entrain.fit.coupling.Couplings;
import io.entrain.fit.data.TrainingTrials;
import io.entrain.fit.design.FitDesign;
import io.entrain.recordings.CellTypes;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.SessionNotes;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.Stimulation;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.initialisation.WiringOptions;
import io.entrain.training.metrics.TestResults;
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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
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
    signs = CellTypes.of(neurons, excitatory).signs();
  }

  /** The number of neurons that the user has called excitatory; empty if the recording decides. */
  public OptionalInt excitatoryCount() {
    return excitatory == null ? OptionalInt.empty() : OptionalInt.of((int) Arrays.stream(signs).filter(sign -> sign > 0).count());
  }

  /** The number of neurons in the largest session. */
  public int simultaneous() {
    return simultaneous;
  }

  /**
   * Estimates couplings, and returns the parameter file of a network that begins with them; empty if there is no such network.
   *
   * @param tauMs their time constant; empty: the best one
   * @param allowsCouplings whether a parameter file still allows them with the settings of the user
   */
  public Optional<String> parameters(OptionalDouble tauMs, Function<SessionCouplings, String> writer, Predicate<String> allowsCouplings) {
    estimate(tauMs);
    if (determined.isEmpty() && excitatory == null) {
      outcomes.occurred(
          CouplingOutcome.SIGNS_UNKNOWN,
          "it is not known which neurons excite, so each may both excite and inhibit. If you know them, select them with `excitatory`");
    }
    Optional<String> coupled = determined.map(writer);
    if (coupled.isPresent() && !allowsCouplings.test(coupled.get())) {
      outcomes.occurred(
          CouplingOutcome.PREVENTED_BY_PARAMETERS,
          "a network with the parameters of `set` cannot begin with couplings; only mean responses are learned");
      return Optional.empty();
    }
    return coupled;
  }

  /** Whether the recording determines couplings with this time constant, for which they may be estimated again. Empty gives false. */
  public boolean estimateFor(OptionalDouble tauMs) {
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
    if (design.keepsOnlyStimulationWeights()) {
      BitSet types = excitatory == null
          ? config.population().excitatoryNeurons()
          : BitSets.of(IntStream.range(0, signs.length).filter(neuron -> signs[neuron] > 0));
      double tauMs = CouplingStart.tauMs(config, signs.length).orElseThrow();
      return options.with(WiringOptions.of(CouplingStart.none(config, design, tasks, tauMs, types)));
    }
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

  private String area(int neuron) {
    return neurons.textOr(TestResults.AREA, neuron, "");
  }

  /** Without a time constant, each session finds its best one, and the median of these holds for all. */
  private void estimate(OptionalDouble tauMs) {
    List<TrainingTrials> sessions = estimates.training().sessions();
    if (!estimated || sessions.isEmpty()) {
      return;
    }
    List<CouplingEstimate> own = estimates.couplings(sessions.stream().map(session -> estimator(session, tauMs)).toList(), listener);
    double[] tausMs = own.stream().flatMap(result -> result.ifDetermined().stream()).mapToDouble(Couplings::tauMs).sorted().toArray();
    List<CouplingEstimate> results = estimates.couplings(IntStream.range(0, sessions.size()).mapToObj(i -> {
      boolean differs = own.get(i).ifDetermined().filter(found -> found.tauMs() != tausMs[tausMs.length / 2]).isPresent();
      return estimator(sessions.get(i), differs ? OptionalDouble.of(tausMs[tausMs.length / 2]) : tauMs);
    }).toList(), listener);
    List<SessionCouplings.Part> parts = new ArrayList<>();
    SessionNotes notes = new SessionNotes();
    for (int i = 0; i < results.size(); i++) {
      TrainingTrials session = sessions.get(i);
      SessionPart part = session.part();
      parts.add(new SessionCouplings.Part(part, results.get(i).ifDetermined(), () -> session.readControlsAnd(List.of())));
      if (results.get(i) instanceof CouplingEstimate.NotDetermined(String why)) {
        notes.add(part.name(), "the recording does not determine couplings between neurons: " + why + "; only mean responses are learned");
      }
    }
    notes.lines().forEach(line -> outcomes.occurred(CouplingOutcome.NOT_DETERMINED, line));
    tried = true;
    determined = SessionCouplings.of(parts, signs);
  }

  /** A stimulation of all neurons of a session, or of none, says nothing about its couplings. */
  private SessionCouplingEstimator estimator(TrainingTrials session, OptionalDouble tauMs) {
    int[] own = session.part().neurons();
    List<Stimulation> informative = session.part().stimulations(stimulations).stream()
        .filter(stimulation -> !stimulation.neurons().isEmpty() && stimulation.neurons().cardinality() < own.length).toList();
    return new SessionCouplingEstimator(
        session.part().name(), Arrays.stream(own).mapToObj(neuron -> signs[neuron]).toList(), informative, tauMs);
  }
}

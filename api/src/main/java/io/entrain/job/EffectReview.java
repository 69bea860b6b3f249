package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.conversion.RecordingFile;
import io.entrain.coupling.WeakenedLoops;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.files.SafeText;
import io.entrain.fit.FitSpec;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.fit.network.Estimates;
import io.entrain.fit.network.RecordedCouplings;
import io.entrain.metrics.RecordedUnits;
import io.entrain.metrics.TestResults;
import io.entrain.parallel.Lazy;
import io.entrain.perturbation.GroupEffect;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.provenance.Provenance;
import io.entrain.provenance.StoredDesign;
import io.entrain.provenance.StoredNetwork;
import io.entrain.recording.CellTypes;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.SessionPart;
import io.entrain.recording.Stimulation;
import io.entrain.verdict.EffectChecks;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.PerturbationTrials;
import io.entrain.verdict.Reason;
import io.entrain.verdict.SessionEffect;
import io.entrain.verdict.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives the effects of perturbations their verdicts, from what a data directory knows and from the recording that it has learned. */
final class EffectReview {
  /** Time constant of the linear model for networks that do not begin with couplings. */
  private static final double DEFAULT_TAU_MS = 40;
  private static final int MAX_NAMED = 15;
  private static final Set<Reason> BY_PERTURBATION_TRIALS =
      Set.of(Reason.CONTRADICTED, Reason.UNKNOWN_DIRECTION, Reason.PARADOXICAL_RESPONSE);

  private final StoredNetwork network;
  private final AttributeTable neurons;
  private final Reporter reporter;
  private final Optional<RecordingFile> recording;
  private final Lazy<List<PerturbationTrials>> perturbationTrials = new Lazy<>(this::readPerturbationTrials);
  private @Nullable EffectChecks checks;

  /** {@code given}: the recording, if it is not where the directory has recorded it. */
  EffectReview(StoredNetwork network, AttributeTable neurons, @Nullable RecordingFile given, Reporter reporter) {
    this.network = network;
    this.neurons = neurons;
    this.reporter = reporter;
    recording =
        Identifiability.learnedRecording(network.path()) || given != null ? LearnedRecording.find(network, given) : Optional.empty();
  }

  /** The checksum of the recording that effects are checked against; empty if there is none. */
  String recordingSha256() {
    return recording.map(RecordingFile::sha256).orElse("");
  }

  /** The effects in each session of a pooled network, group after group; none for other networks. */
  List<SessionEffect> bySession(PerturbationResults results) {
    List<Map.Entry<String, GroupEffect>> parts = results.groups().stream().flatMap(group -> group.sessions().entrySet().stream()).toList();
    if (parts.isEmpty() || recording.filter(file -> SessionPart.of(file.session()).size() == 1).isPresent()) {
      return List.of();
    }
    List<EffectVerdict> verdicts = verdicts(results, parts.stream().map(Map.Entry::getValue).toList());
    return IntStream.range(0, parts.size()).mapToObj(i -> new SessionEffect(parts.get(i).getKey(), verdicts.get(i))).toList();
  }

  /** Recorded trials with the same perturbation decide if they can. */
  List<EffectVerdict> verdicts(PerturbationResults results, List<GroupEffect> groups) {
    List<EffectVerdict> others = withoutPerturbationTrials(results, groups);
    boolean checkable = EffectChecks.uncheckable(results).isEmpty();
    return IntStream.range(0, groups.size()).mapToObj(i -> {
      boolean open = checkable && !Set.of(Reason.NO_RECORDING, Reason.NOT_RECORDED_TOGETHER).contains(others.get(i).reason());
      Stream<PerturbationTrials> sessions = open ? perturbationTrials.get().stream() : Stream.empty();
      return sessions.flatMap(trials -> trials.judge(results, groups.get(i)).stream()).findFirst().orElse(others.get(i));
    }).toList();
  }

  private List<PerturbationTrials> readPerturbationTrials() {
    List<Stimulation> stimulations = ExperimentFiles.stimulations(network.path());
    return recording
        .filter(
            file -> !stimulations.isEmpty() && file.hasTrials()
                && file.session().neurons().rows() == RecordedUnits.of(network.config()).count())
        .map(file -> {
          AttributeTable units = file.session().neurons();
          CellTypes types = CellTypes.of(units, Objects.requireNonNullElse(network.provenance().fit(), FitSpec.DEFAULT).excitatory());
          return file.trials(heldOutFold()).stream().map(session -> new PerturbationTrials(session, stimulations, units, types)).toList();
        }).orElse(List.of());
  }

  private List<EffectVerdict> withoutPerturbationTrials(PerturbationResults results, List<GroupEffect> groups) {
    int loop = results.checkpointLoop();
    if (loop == 0 || !Identifiability.learnedRecording(network.path())) {
      return EffectChecks.forAll(groups, Reason.NO_RECORDING);
    }
    Identifiability known = Identifiability.read(network);
    Optional<Reason> doubt = Identifiability.warning(network, loop).map(_ -> Reason.UNDETERMINED_WEIGHTS)
        .or(() -> known.isPoorFit(loop) ? Optional.of(Reason.POOR_FIT) : Optional.empty());
    Optional<Session> session = recording.map(RecordingFile::session);
    // Without a score of single trials, the recording may lack what the checks need: several trials, and spike times.
    boolean checkable = !known.scores().isEmpty() && session.filter(found -> found.neurons().rows() == neurons.rows()).isPresent();
    Optional<Reason> forAll = EffectChecks.uncheckable(results)
        .or(() -> checkable ? Optional.empty() : Optional.of(session.isEmpty() ? Reason.MISSING_RECORDING : Reason.OUTSIDE_RECORDING));
    if (forAll.isPresent()) {
      return EffectChecks.forAll(groups, doubt.orElse(forAll.get()));
    }
    List<SessionPart> parts = SessionPart.of(session.orElseThrow());
    if (parts.size() > 1) {
      return EffectChecks.ofPooled(results, groups, parts, doubt);
    }
    return reporter.during("checking the effects against the recording", () -> checks(session.orElseThrow()).judge(results, doubt));
  }

  private int heldOutFold() {
    return Objects.requireNonNullElse(network.provenance().heldOutFold(), 0);
  }

  private EffectChecks checks(Session session) {
    if (checks == null) {
      List<String> areas = IntStream.range(0, neurons.rows()).mapToObj(neuron -> neurons.textOr(TestResults.AREA, neuron, "")).toList();
      checks = new EffectChecks(
          recording.orElseThrow().trials(heldOutFold()).getFirst().read(), session.stimulations(),
          FitMethod.of(network.config()).couplingTauMs(network.config(), neurons.rows()).orElse(DEFAULT_TAU_MS), areas,
          new Lazy<>(this::weakenedLoops));
    }
    return checks;
  }

  /** Estimates the couplings again as the network's were, because it has stored only the weakened ones. */
  private Optional<WeakenedLoops> weakenedLoops() {
    if (!StoredDesign.of(network).design().start().couplings()) {
      return Optional.empty();
    }
    Provenance provenance = network.provenance();
    FitSpec spec = Objects.requireNonNullElse(provenance.fit(), FitSpec.DEFAULT);
    TrainingSet training = TrainingSet.of(recording.orElseThrow(), Objects.requireNonNullElse(provenance.heldOutFold(), 0), spec.predict());
    return new RecordedCouplings(new Estimates(training), true, spec.excitatory(), reporter, CouplingOutcome.Listener.NONE)
        .weakenedLoops(network.config(), StoredDesign.of(network).design());
  }

  /** Names the doubted effects, and says what would settle them; empty if there are none. */
  Optional<Warning> warning(PerturbationResults results, List<EffectVerdict> verdicts) {
    List<EffectVerdict> doubted = verdicts.stream().filter(each -> each.verdict() == Verdict.DOUBTED).toList();
    if (doubted.isEmpty()) {
      return Optional.empty();
    }
    Optional<Warning> undetermined = Identifiability.warning(network, results.checkpointLoop());
    if (undetermined.isPresent() && !BY_PERTURBATION_TRIALS.contains(doubted.getFirst().reason())) {
      return undetermined;
    }
    String groups = SafeText.list(doubted, MAX_NAMED, each -> SafeText.printableWords(each.group()));
    String doubt = "Do not rely on the change of %s (%s).".formatted(groups, results.choice().change().text());
    String advice = advice(doubted.getFirst().reason(), results.choice().change());
    return Optional.of(Warning.ofParagraphs(Warning.Kind.DOUBTED_EFFECT, doubt, advice));
  }

  private static String advice(Reason reason, Change change) {
    String experiment = "%s in about 40 trials of the recorded session, and convert it with `stimulations`.".formatted(
        switch (change) {
          case Change.Drive _ -> "drive these neurons";
          case Change.Cut _ -> "silence the presynaptic neurons";
          default -> "silence these neurons";
        });
    return switch (reason) {
      case MISSING_RECORDING -> "The checks need the converted file that the network has learned: name it with `recording`.";
      case POOR_FIT -> "The network explains too little of the held-out responses; the fit has said what limits it.";
      case NOT_RECORDED_TOGETHER -> "To settle it, fit a session in which the perturbed neurons and these were recorded together.";
      case CONTRADICTED -> "Believe the recorded trials with this perturbation. A fit without `predict` learns them.";
      case UNKNOWN_DIRECTION -> "Light that excites interneurons can lower their rates, so the recorded rates do not show its direction. "
          + "State it in the column direction of the table of `stimulations`, convert, and fit in a new directory.";
      case PARADOXICAL_RESPONSE ->
          "Believe the recorded trials. Feedback that the network lacks has reversed the response of the stimulated neurons.";
      case OUTSIDE_RECORDING -> "Only recorded trials with this perturbation can settle it.";
      default -> "To settle it, " + experiment;
    };
  }
}

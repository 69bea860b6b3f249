package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.conversion.RecordingFile;
import io.entrain.coupling.WeakenedLoops;
import io.entrain.files.SafeText;
import io.entrain.fit.CouplingOutcome;
import io.entrain.fit.CouplingStart;
import io.entrain.fit.Estimates;
import io.entrain.fit.FitSpec;
import io.entrain.fit.RecordedCouplings;
import io.entrain.metrics.TestResults;
import io.entrain.parallel.Lazy;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.provenance.Provenance;
import io.entrain.provenance.StoredDesign;
import io.entrain.provenance.StoredNetwork;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.SessionPart;
import io.entrain.verdict.EffectChecks;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.Reason;
import io.entrain.verdict.Verdict;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Gives the effects of perturbations their verdicts, from what a data directory knows and from the recording that it has learned. */
final class EffectReview {
  /** Time constant of the linear model for networks that do not begin with couplings. */
  private static final double DEFAULT_TAU_MS = 40;
  private static final int MAX_NAMED = 15;

  private final StoredNetwork network;
  private final AttributeTable neurons;
  private final Reporter reporter;
  private final Optional<RecordingFile> recording;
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

  List<EffectVerdict> verdicts(PerturbationResults results) {
    int loop = results.checkpointLoop();
    if (loop == 0 || !Identifiability.learnedRecording(network.path())) {
      return EffectChecks.forAll(results, Reason.NO_RECORDING);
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
      return EffectChecks.forAll(results, doubt.orElse(forAll.get()));
    }
    List<SessionPart> parts = SessionPart.of(session.orElseThrow());
    if (parts.size() > 1) {
      return EffectChecks.ofPooled(results, parts, doubt);
    }
    return reporter.during("checking the effects against the recording", () -> checks(session.orElseThrow()).judge(results, doubt));
  }

  private EffectChecks checks(Session session) {
    if (checks == null) {
      List<String> areas = IntStream.range(0, neurons.rows()).mapToObj(neuron -> neurons.textOr(TestResults.AREA, neuron, "")).toList();
      checks = new EffectChecks(
          recording.orElseThrow().trials().getFirst().read(), session.stimulations(),
          CouplingStart.tauMs(network.config(), neurons.rows()).orElse(DEFAULT_TAU_MS), areas, new Lazy<>(this::weakenedLoops));
    }
    return checks;
  }

  /** Estimates the couplings again as the network's were, because it has stored only the weakened ones. */
  private Optional<WeakenedLoops> weakenedLoops() {
    if (!network.directory().files().hasCouplings()) {
      return Optional.empty();
    }
    Provenance provenance = network.provenance();
    FitSpec spec = Objects.requireNonNullElse(provenance.fit(), FitSpec.DEFAULT);
    Estimates estimates = new Estimates(recording.orElseThrow(), Objects.requireNonNullElse(provenance.heldOutFold(), 0));
    return new RecordedCouplings(estimates, true, spec.excitatory(), spec.predict(), reporter, CouplingOutcome.Listener.NONE)
        .weakenedLoops(network.config(), StoredDesign.of(network).design());
  }

  /** Names the doubted effects, and says what would settle them; empty if there are none. */
  Optional<Warning> warning(PerturbationResults results, List<EffectVerdict> verdicts) {
    List<EffectVerdict> doubted = verdicts.stream().filter(each -> each.verdict() == Verdict.DOUBTED).toList();
    if (doubted.isEmpty()) {
      return Optional.empty();
    }
    Optional<Warning> undetermined = Identifiability.warning(network, results.checkpointLoop());
    if (undetermined.isPresent()) {
      return undetermined;
    }
    String groups = SafeText.list(doubted, MAX_NAMED, each -> SafeText.printableWords(each.group()));
    String message = "Do not rely on the change of %s (%s). %s"
        .formatted(groups, results.choice().change().text(), advice(doubted.getFirst().reason(), results.choice().change()));
    return Optional.of(new Warning(Warning.Kind.DOUBTED_EFFECT, message));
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
      case CONTRADICTED -> "Believe the recorded trials with this perturbation.";
      case OUTSIDE_RECORDING -> "Only recorded trials with this perturbation can settle it.";
      default -> "To settle it, " + experiment;
    };
  }
}

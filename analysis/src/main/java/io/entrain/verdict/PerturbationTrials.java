package io.entrain.verdict;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.SessionTrials;
import io.entrain.coupling.ResponseDirection;
import io.entrain.coupling.StimulationResponse;
import io.entrain.parallel.Lazy;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.GroupEffect;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.TimeBins.Period;
import io.entrain.recording.CellTypes;
import io.entrain.recording.Dose.Direction;
import io.entrain.recording.LocalCircuit;
import io.entrain.recording.SessionPart;
import io.entrain.recording.Stimulation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Judges predicted effects by the trials of a session in which the same neurons were stimulated. This needs no couplings. */
public final class PerturbationTrials {
  /** Recorded neurons count as silenced if they lose this fraction of their rate. */
  private static final double MIN_SILENCING = 0.8;

  private final SessionPart session;
  private final List<Stimulation> ofNetwork;
  private final List<Stimulation> stimulations;
  private final Lazy<List<Trials>> responses;

  /** The trials with one stimulation. */
  private record Trials(StimulationResponse response, ResponseDirection direction) {}

  /** What they say of an effect, if their stimulation had the direction of the perturbation. */
  private record Finding(Trials trials, EffectVerdict verdict) {}

  /**
   * @param ofNetwork its stimulations, which say whether it has learned them
   * @param neurons those of the whole recording, like the {@code types}
   */
  public PerturbationTrials(SessionTrials trials, List<Stimulation> ofNetwork, AttributeTable neurons, CellTypes types) {
    this.ofNetwork = ofNetwork;
    session = trials.part();
    stimulations = session.stimulations(ofNetwork);
    AttributeTable own = neurons.select(session.neurons());
    CellTypes ownTypes = types.select(session.neurons());
    responses = new Lazy<>(
        () -> stimulations.isEmpty()
            ? List.of()
            : StimulationResponse.of(trials.read(), stimulations).stream()
                .map(each -> new Trials(each, ResponseDirection.of(each, LocalCircuit.of(each.stimulation(), own, ownTypes)))).toList());
  }

  /**
   * The verdict on a group; empty if it was not recorded in the session, or if no trials decide it. The sign of an effect can depend on the
   * dose, so any stimulation can contradict it. One whose direction is in doubt can do so too, but it supports nothing.
   */
  public Optional<EffectVerdict> judge(PerturbationResults results, GroupEffect group) {
    if (inSession(group.neurons()).length < group.neurons().length) {
      return Optional.empty();
    }
    List<Finding> findings = responses.get().stream().filter(trials -> mayBeSame(results, trials))
        .sorted(Comparator.comparingDouble(trials -> -overlap(results, trials.response.stimulation())))
        .flatMap(trials -> compare(results, group, trials.response).map(verdict -> new Finding(trials, verdict)).stream()).toList();
    List<Finding> certain = findings.stream().filter(finding -> direction(results, finding.trials).isPresent()).toList();
    Optional<Finding> contradiction = certain.stream().filter(PerturbationTrials::contradicts).findFirst();
    if (contradiction.isPresent()) {
      return contradiction
          .map(found -> found.trials.direction.isParadoxical() ? found.verdict.with(Reason.PARADOXICAL_RESPONSE) : found.verdict);
    }
    if (certain.isEmpty() || findings.stream().anyMatch(PerturbationTrials::contradicts)) {
      return findings.stream().findFirst().map(found -> found.verdict.with(Reason.UNKNOWN_DIRECTION));
    }
    Finding nearest = certain.getFirst();
    return Optional.of(wasLearned(nearest.trials.response.stimulation()) ? nearest.verdict.asLearned() : nearest.verdict);
  }

  private static boolean contradicts(Finding finding) {
    return finding.verdict.reason() == Reason.CONTRADICTED;
  }

  /** Empty if the trials are too few to decide. */
  private Optional<EffectVerdict> compare(PerturbationResults results, GroupEffect group, StimulationResponse response) {
    Estimate recordedHz = response.changeHz(inSession(group.neurons()));
    Optional<Reason> reason = results.choice().change() instanceof Change.Drive
        ? Evidence.ofRecordedDriving(group.rateHz(), group.changeHz().mean(), recordedHz)
        : Evidence.ofRecordedSilencing(group.rateHz(), group.changeHz().mean(), recordedHz);
    return reason.map(found -> EffectVerdict.of(group, found, recordedHz.error()))
        .filter(verdict -> verdict.reason() != Reason.SIGN_ONLY || verdict.lowHz() * verdict.highHz() > 0);
  }

  private int[] inSession(int[] neurons) {
    return Arrays.stream(neurons).map(neuron -> Arrays.binarySearch(session.neurons(), neuron)).filter(own -> own >= 0).toArray();
  }

  /** Whether the network has learned a stimulation of any of these neurons, so that agreement with the trials is no test of it. */
  private boolean wasLearned(Stimulation stimulation) {
    return stimulations.stream().anyMatch(each -> each.learned() && each.neurons().intersects(stimulation.neurons()));
  }

  /** The time that both have in common, as a fraction of the longer one. */
  private static double overlap(PerturbationResults results, Stimulation stimulation) {
    double fromMs = results.bins().edgeMs(results.bins().begin(Period.DURING));
    double toMs = results.bins().edgeMs(results.bins().end(Period.DURING));
    double shared = Math.min(toMs, stimulation.toMs()) - Math.max(fromMs, stimulation.fromMs());
    return shared / Math.max(toMs - fromMs, stimulation.toMs() - stimulation.fromMs());
  }

  /** Whether the same neurons were silenced or driven for at least half of the same time, and not in the other direction. */
  private boolean mayBeSame(PerturbationResults results, Trials trials) {
    Stimulation stimulation = trials.response.stimulation();
    int[] neurons = inSession(results.perturbed().neurons());
    if (neurons.length == 0 || !Arrays.equals(neurons, stimulation.neurons().stream().toArray()) || overlap(results, stimulation) < 0.5
        || !reachesSameHidden(results, stimulation)) {
      return false;
    }
    int sign = direction(results, trials).map(Direction::sign).orElse(0);
    if (results.choice().change() instanceof Change.Drive(var _, double current)) {
      return current != 0 && sign * current >= 0;
    }
    double[] ratesHz = results.ratesHz();
    double rateHz = Arrays.stream(neurons).mapToDouble(own -> ratesHz[session.neurons()[own]]).average().orElseThrow();
    return sign <= 0 && trials.response.changeHz(neurons).mean() <= -MIN_SILENCING * rateHz;
  }

  /** Empty if it is in doubt. Whole areas that fall silent are silenced, even if light has done this by exciting interneurons. */
  private static Optional<Direction> direction(PerturbationResults results, Trials trials) {
    boolean silencesAreas = !(results.choice().change() instanceof Change.Drive) && trials.direction.neighbours().isEmpty();
    return silencesAreas ? Optional.of(Direction.INHIBIT) : trials.direction.known();
  }

  private boolean reachesSameHidden(PerturbationResults results, Stimulation inSession) {
    BitSet different = Stimulation.in(ofNetwork, inSession.task()).orElseThrow().neurons();
    Arrays.stream(results.perturbed().neurons()).forEach(different::flip);
    return different.length() <= results.recordedNeurons();
  }
}

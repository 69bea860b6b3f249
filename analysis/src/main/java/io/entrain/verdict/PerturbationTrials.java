package io.entrain.verdict;

import io.entrain.comparison.SessionTrials;
import io.entrain.coupling.StimulationResponse;
import io.entrain.parallel.Lazy;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.GroupEffect;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.TimeBins.Period;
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
  private final Lazy<List<StimulationResponse>> responses;

  /** {@code ofNetwork}: its stimulations, which say whether it has learned them. */
  public PerturbationTrials(SessionTrials trials, List<Stimulation> ofNetwork) {
    this.ofNetwork = ofNetwork;
    session = trials.part();
    stimulations = session.stimulations(ofNetwork);
    responses = new Lazy<>(() -> stimulations.isEmpty() ? List.of() : StimulationResponse.of(trials.read(), stimulations));
  }

  /** The verdict on a group; empty if it was not recorded in the session, or if no trials decide it. */
  public Optional<EffectVerdict> judge(PerturbationResults results, GroupEffect group) {
    int[] own = inSession(group.neurons());
    if (own.length < group.neurons().length) {
      return Optional.empty();
    }
    return responses.get().stream().filter(response -> isSame(results, response))
        .max(Comparator.comparingDouble(response -> overlap(results, response.stimulation()))).flatMap(response -> {
          Estimate recordedHz = response.changeHz(own);
          Optional<Reason> reason = results.choice().change() instanceof Change.Drive
              ? Evidence.ofRecordedDriving(group.rateHz(), group.changeHz().mean(), recordedHz)
              : Evidence.ofRecordedSilencing(group.rateHz(), group.changeHz().mean(), recordedHz);
          return reason.map(found -> EffectVerdict.of(group, found, recordedHz.error()))
              .filter(verdict -> verdict.reason() != Reason.SIGN_ONLY || verdict.lowHz() * verdict.highHz() > 0)
              .map(verdict -> wasLearned(response.stimulation()) ? verdict.asLearned() : verdict);
        });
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

  /** Whether the same neurons were silenced, or driven in the same direction, for at least half of the same time. */
  private boolean isSame(PerturbationResults results, StimulationResponse response) {
    int[] neurons = inSession(results.perturbed().neurons());
    if (neurons.length == 0 || !Arrays.equals(neurons, response.stimulation().neurons().stream().toArray())
        || overlap(results, response.stimulation()) < 0.5 || !reachesSameHidden(results, response.stimulation())) {
      return false;
    }
    double changeHz = response.changeHz(neurons).mean();
    double[] ratesHz = results.ratesHz();
    double rateHz = Arrays.stream(neurons).mapToDouble(own -> ratesHz[session.neurons()[own]]).average().orElseThrow();
    return results.choice().change() instanceof Change.Drive(var _, double current)
        ? changeHz * current > 0
        : changeHz <= -MIN_SILENCING * rateHz;
  }

  private boolean reachesSameHidden(PerturbationResults results, Stimulation inSession) {
    BitSet different = Stimulation.in(ofNetwork, inSession.task()).orElseThrow().neurons();
    Arrays.stream(results.perturbed().neurons()).forEach(different::flip);
    return different.length() <= results.recordedNeurons();
  }
}

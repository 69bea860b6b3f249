package io.entrain.comparison;

import io.entrain.recordings.SessionPart;
import io.entrain.recordings.Stimulation;
import java.util.List;
import java.util.Optional;

/**
 * All that the comparison of a test finds in one session.
 *
 * @param rates the smoothed PSTHs; empty if no bins were requested
 * @param psths the unsmoothed ones; also empty if no fold is known to be held out
 * @param drift empty if no fold is known to be held out
 */
public record SessionComparison(
    ComparedResponses responses, List<StimulationEffect> effects, Runaways runaways, Optional<ComparedRates> rates,
    Optional<SplitPsths> psths, Optional<Drift> drift) {
  /**
   * What is compared.
   *
   * @param binMs the width of the bins in which responses are compared
   * @param fold the fold that is scored separately, from 1; 0: none
   * @param heldOutFold the same if the network is known not to have learned it; otherwise 0
   * @param controlTasks the number of tasks without a stimulation
   * @param stimulations those whose effects are compared
   * @param bins those of the PSTHs for figures; empty: there are none
   */
  public record Request(
      int binMs, int fold, int heldOutFold, int controlTasks, List<Stimulation> stimulations, Optional<ComparedRates.Bins> bins) {
    /** The comparison of a session that has this denoised baseline. */
    public ComparedSessions.Step<SessionComparison> with(Optional<SessionBaseline> denoised) {
      return (part, model, recorded) -> new SessionComparison(
          responses(part, model.firstTasks(controlTasks), recorded.firstTasks(controlTasks), denoised),
          stimulations.isEmpty() ? List.of() : StimulationEffect.of(model, recorded, fold, part.stimulations(stimulations)),
          Runaways.of(part.neurons(), model, recorded), bins.map(rows -> ComparedRates.of(model, recorded, heldOutFold, rows)),
          bins.filter(_ -> heldOutFold > 0).map(rows -> SplitPsths.of(model, recorded, heldOutFold, rows)),
          drift(recorded.firstTasks(controlTasks)));
    }

    private Optional<Drift> drift(SpikeTrains recorded) {
      return heldOutFold == 0
          ? Optional.empty()
          : Optional.of(Drift.of(recorded, heldOutFold, Responses.bins(recorded, recorded, binMs), binMs));
    }

    private ComparedResponses responses(SessionPart part, SpikeTrains model, SpikeTrains recorded, Optional<SessionBaseline> denoised) {
      Baselines baselines = new Baselines(
          MeanOfOtherTrials.of(model, recorded, binMs, fold).orElse(null),
          denoised.map(rates -> rates.inBins(part, model, recorded, binMs)).orElse(null));
      return ComparedResponses.of(model, recorded, binMs, fold, baselines);
    }
  }
}

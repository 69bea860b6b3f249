package io.entrain;

import io.entrain.comparison.Ablation;
import io.entrain.fit.decoding.DecodingScore;
import io.entrain.fit.signals.SignalScore;
import io.entrain.job.FitVerdict;
import io.entrain.job.Warning;
import io.entrain.job.fit.FitJob;
import java.util.List;
import java.util.Optional;

/**
 * A network that was fitted to a recording.
 *
 * @param complete false if training was stopped; the same call continues it
 * @param comparison empty if the fit is not complete, or if the recording has signals or only mean rates
 * @param verdict what limits the result; empty if there is no comparison, or if the noise of the recorded trials is not known
 * @param warnings those of all steps
 * @param ablation the scores with cut synapses, which say where the responses come from; empty if the network has no score
 * @param signals the score in single held-out trials; empty unless the recording has signals
 * @param readout how well the readout decodes held-out and simulated trials; empty if the fit has none
 */
public record FitResult(
    Entrain network, boolean complete, Optional<ComparisonResult> comparison, Optional<FitVerdict> verdict, List<Warning> warnings,
    Optional<Ablation> ablation, Optional<SignalScore> signals, Optional<DecodingScore> readout) {
  static FitResult of(Entrain network, FitJob.Result result) {
    Optional<FitJob.Evaluation> evaluation = result.evaluation();
    return new FitResult(
        network, evaluation.isPresent(), evaluation.flatMap(FitJob.Evaluation::comparison).map(ComparisonResult::of),
        evaluation.flatMap(FitJob.Evaluation::verdict), result.warnings(), evaluation.flatMap(FitJob.Evaluation::ablation),
        evaluation.flatMap(FitJob.Evaluation::signals), evaluation.flatMap(FitJob.Evaluation::readout));
  }
}

package io.entrain;

import io.entrain.comparison.Ablation;
import io.entrain.comparison.FoldScore;
import io.entrain.config.ConfigException;
import io.entrain.fit.decoding.DecodingScore;
import io.entrain.fit.signals.SignalScore;
import io.entrain.job.Warning;
import io.entrain.job.fit.CompareFoldsJob;
import io.entrain.job.fit.CrossValidationJob;
import io.entrain.job.fit.PerturbFoldsJob;
import io.entrain.job.fit.ReportJob;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.UnitAgreement;
import io.entrain.request.CompareRequest;
import io.entrain.request.ReportRequest;
import io.entrain.verdict.FoldEffects;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The fits of a recording with each fold held out in turn, and their scores. {@link Entrain#crossValidate} returns it. */
public final class CrossValidation {
  private final Path directory;
  private final CrossValidationJob.Result result;
  private final int threads;
  private final Progress progress;

  /**
   * The effects of a perturbation in all fits.
   *
   * @param groups the effects on each group of neurons, with their mean over folds
   * @param recoveries the {@link PerturbationEffect#recovery} in each fit; empty unless it is defined in all of them
   * @param agreement how well the fits agree on the effects on single units, which never makes an effect supported
   */
  public record Effects(List<FoldEffects> groups, List<Warning> warnings, List<Estimate> recoveries, Optional<UnitAgreement> agreement) {}

  CrossValidation(Path directory, CrossValidationJob.Result result, int threads, Progress progress) {
    this.directory = directory;
    this.result = result;
    this.threads = threads;
    this.progress = progress;
  }

  /** False if it was stopped; the same call continues it. The scores are then those of the complete fits only. */
  public boolean complete() {
    return result.complete();
  }

  /** The held-out score of each fit beside its baseline, by fold and then by seed. {@link Entrain#open} opens their directories. */
  public List<FoldScore> fits() {
    return result.fits();
  }

  /** The share of the explainable variance that the networks explain: the mean over folds, and its standard error. */
  public Estimate explained() {
    return result.explained();
  }

  /** The same for the PSTH of the training trials. */
  public Estimate psthBaseline() {
    return result.psthBaseline();
  }

  /** The same for the share of the networks less that of their PSTH baselines. */
  public Estimate psthDifference() {
    return result.psthDifference();
  }

  /** The same for the denoised estimate from the training trials. Judge the networks by this baseline. */
  public Estimate denoisedBaseline() {
    return result.denoisedBaseline();
  }

  /** The same for the share of the networks less that of their denoised baselines. */
  public Estimate denoisedDifference() {
    return result.denoisedDifference();
  }

  /**
   * The share of these networks less that of another cross-validation of the same recording, with the paired standard error over folds.
   *
   * @throws ConfigException if one of them is not complete, or if they were scored in different trials
   */
  public Estimate minus(Path other) {
    return CompareFoldsJob.run(CompareRequest.of(directory, other), new ProgressAdapter(progress).context(threads)).difference();
  }

  /** The mean over the fits of their scores with cut synapses; empty unless all of them have these. */
  public Optional<Ablation> ablation() {
    return Optional.ofNullable(result.ablation());
  }

  /** The mean over the fits of their scores in single trials; empty unless the recording has signals. The shares are then unknown. */
  public Optional<SignalScore> signals() {
    return Optional.ofNullable(result.signals());
  }

  /** The mean over the fits of the scores of their readouts; empty if they have none. */
  public Optional<DecodingScore> readout() {
    return Optional.ofNullable(result.readout());
  }

  /** The warnings of the fits. Those that differ only in their numbers appear once. */
  public List<Warning> warnings() {
    return result.warnings();
  }

  /**
   * Applies a perturbation to each fit, with the threads and the listener of the cross-validation.
   *
   * @throws ConfigException if the perturbation is invalid, or the cross-validation is not complete
   */
  public Effects perturb(Perturbation perturbation) {
    PerturbFoldsJob.Result perturbed = PerturbFoldsJob.run(perturbation.request(directory), new ProgressAdapter(progress).context(threads));
    return new Effects(
        perturbed.effects(), perturbed.warnings(), perturbed.recovery().stream().flatMap(each -> each.fits().stream()).toList(),
        perturbed.agreement().stream().findFirst());
  }

  /** Writes the scores, checks and effects across folds to {@code report.html} in the directory, and returns this file. */
  public Path report() {
    return ReportJob.run(ReportRequest.of(directory), new ProgressAdapter(progress).context(threads)).file();
  }
}

package io.entrain.job.fit;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.entrain.comparison.RecordingFile;
import io.entrain.config.ConfigException;
import io.entrain.files.AtomicFile;
import io.entrain.files.Json;
import io.entrain.job.EffectFiles;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.LearnedRecording;
import io.entrain.job.PerturbJob;
import io.entrain.job.ReadoutRows;
import io.entrain.job.Reporter;
import io.entrain.job.RequestedPerturbations;
import io.entrain.job.Warning;
import io.entrain.job.fit.CrossValidationPlan.Fit;
import io.entrain.perturbation.BatchFolder;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.PerturbationChoice;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.perturbation.PerturbationRunner;
import io.entrain.perturbation.PerturbationTimes;
import io.entrain.perturbation.Recovery;
import io.entrain.perturbation.UnitAgreement;
import io.entrain.request.OptionGroup;
import io.entrain.request.PerturbRequest;
import io.entrain.result.Document;
import io.entrain.result.provenance.NetworkReleases;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.result.table.FoldTables;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.FoldEffects;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the same perturbations to each fit of a cross-validation. The differences between folds show how uncertain an effect is. */
public final class PerturbFoldsJob {
  /**
   * The effects.
   *
   * @param effects for each perturbation in the order of the request, those on each group of neurons
   * @param recovery for each perturbation after which it is defined in all fits
   * @param agreement for each perturbation that leaves enough units unperturbed
   * @param files the table of the scan, if it is one, and that of each single perturbation; the fits have the other results
   */
  public record Result(
      List<FoldEffects> effects, List<Recoveries> recovery, List<UnitAgreement> agreement, List<Path> files, List<Warning> warnings,
      @JsonIgnore List<Part> parts) {

    private static Result of(List<Part> parts, List<Path> files, List<Warning> warnings) {
      return new Result(
          parts.stream().flatMap(part -> part.groups.stream()).toList(), parts.stream().flatMap(part -> part.recovery.stream()).toList(),
          parts.stream().flatMap(part -> part.agreement.stream()).toList(), files, warnings, parts);
    }

    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public Document document() {
      return PerturbFoldsDocument.of(this);
    }
  }

  /** The results of one perturbation. {@code title}: its change, with the ids of the units that it lists, and its period. */
  public record Part(
      String title, List<FoldEffects> groups, Optional<Recoveries> recovery, Optional<UnitAgreement> agreement, List<String> decoders) {}

  /**
   * The {@link Recovery} after a perturbation in each fit.
   *
   * @param draws the recoveries for random sets of neurons, fit after fit; empty unless a percentage of the neurons is perturbed
   */
  public record Recoveries(String perturbation, List<Estimate> fits, List<Double> draws) {}

  /** What is stored beside the table of a perturbation. */
  private record Stored(int formatVersion, Document document) {}

  private PerturbFoldsJob() {}

  /** {@code request}: its directory is that of a complete cross-validation. */
  public static Result run(PerturbRequest request, JobContext context) {
    request.check();
    return context.run(reporter -> run(request, reporter));
  }

  private static Result run(PerturbRequest request, Reporter reporter) {
    Path directory = request.directory;
    if (request.saveIn != null) {
      throw new ConfigException("`save_in`: applies to one network; name one of the fits in " + directory);
    }
    if (request.each) {
      throw new ConfigException("`each`: applies to one network; name one of the fits in " + directory);
    }
    List<Fit> fits = CrossValidationPlan.read(directory).map(study -> study.fits(directory)).orElse(List.of());
    if (fits.isEmpty() || !fits.stream().allMatch(PerturbFoldsJob::isComplete)) {
      throw new ConfigException(directory + ": has no complete cross-validation; run 'entrain cross-validate' for it first");
    }
    List<Path> folders = fits.stream().map(Fit::directory).toList();
    NetworkReleases.mixture(folders).ifPresent(reason -> {
      throw new ConfigException(directory + ": " + reason);
    });
    // A fit that refuses the request must do so before another one has stored its result.
    fits.forEach(fit -> RequestedPerturbations.of(request, StoredNetwork.in(fit.directory())));
    // Fits that a cluster has completed name its copy of the recording, so those that were made here may be the only ones to find it.
    RecordingFile recording = Optional.ofNullable(request.recording).map(RecordingFile::new)
        .or(() -> fits.stream().flatMap(fit -> LearnedRecording.find(StoredNetwork.in(fit.directory()), null).stream()).findFirst())
        .orElse(null);
    PerturbJob.Plan plan = PerturbJob.plan(in(folders.getFirst(), request), folders, reporter);
    OutputCheck check = reporter.outputs().reading(Stream.ofNullable(request.perturbations).toList());
    Optional<String> scan = new EffectFiles(request, directory).scan();
    scan.ifPresent(name -> check.require(BatchFolder.SCANS.in(directory), ResultFiles.perturbationOfFolds(name)));
    plan.singles().forEach(
        choice -> check.require(directory.resolve(PerturbationResultsFile.FOLDER), ResultFiles.perturbationOfFolds(choice.fileName())));
    List<PerturbJob.Result> results = new ArrayList<>();
    for (Fit fit : fits) {
      JobListener progress = new JobListener() {
        @Override
        public void advanced(String phase, long done, long total) {
          if (phase.equals(PerturbationRunner.PHASE)) {
            reporter.advanced("trials in all fits", results.size() * total + done, fits.size() * total);
          }
        }
      };
      results.add(PerturbJob.run(in(fit.directory(), request), recording, plan, reporter.context().with(progress)));
    }
    CrossValidationPlan.merge(fits, results.stream().map(PerturbJob.Result::warnings).toList()).forEach(reporter::warn);
    return combine(directory, fits, plan, scan, results, reporter.warnings());
  }

  /** Collects the effects of each perturbation from the results of the fits, and stores them. */
  private static Result combine(
      Path directory, List<Fit> fits, PerturbJob.Plan plan, Optional<String> scan, List<PerturbJob.Result> results,
      List<Warning> allWarnings) {
    List<PerturbationChoice> choices = plan.choices();
    List<FoldTables.Effects> rows = new ArrayList<>();
    List<Path> files = new ArrayList<>();
    List<Part> parts = new ArrayList<>();
    for (int index = 0; index < choices.size(); index++) {
      List<PerturbationResults> ofFits = new ArrayList<>();
      List<List<Warning>> warnings = new ArrayList<>();
      List<FoldEffects.InFit> inFits = new ArrayList<>();
      List<String> decoders = new ArrayList<>();
      for (int i = 0; i < fits.size(); i++) {
        Fit fit = fits.get(i);
        PerturbJob.Effect effect = results.get(i).effects().get(index);
        WeightsId weights = effect.results().weights();
        ofFits.add(effect.results());
        ReadoutRows.of(effect).ifPresent(decoder -> decoders.add("fold " + fit.fold() + ", seed " + fit.seed() + ": " + decoder.answer()));
        warnings.add(Stream.concat(effect.caveats().stream(), effect.warnings().stream()).toList());
        for (EffectVerdict each : effect.verdicts()) {
          inFits.add(new FoldEffects.InFit(fit.fold(), fit.seed(), fit.directory(), weights.loop(), weights.digest(), each));
        }
      }
      List<FoldEffects> groups = FoldEffects.byGroup(choices.get(index).change().text(), inFits);
      PerturbJob.Effect first = results.getFirst().effects().get(index);
      String title = PerturbationTimes.title(first.title(), first.period());
      parts.add(new Part(title, groups, recoveries(ofFits), UnitAgreement.of(ofFits), decoders));
      rows.add(new FoldTables.Effects(choices.get(index).fileName(), title, groups));
      if (plan.singles().contains(choices.get(index))) {
        Result own = Result.of(List.of(parts.getLast()), List.of(), CrossValidationPlan.merge(fits, warnings));
        files.add(store(List.of(rows.getLast()), own, directory.resolve(PerturbationResultsFile.FOLDER), rows.getLast().name()));
      }
    }
    scan.ifPresent(name -> files.addFirst(store(rows, Result.of(parts, List.of(), allWarnings), BatchFolder.SCANS.in(directory), name)));
    return Result.of(parts, files, allWarnings);
  }

  /** Writes a table of effects and its document, and returns the file of the table. */
  private static Path store(List<FoldTables.Effects> rows, Result result, Path folder, String name) {
    Path table = FoldTables.writeEffects(rows, folder, name);
    AtomicFile.writeText(FoldTables.documentFile(table), Json.pretty(Json.of(new Stored(1, result.document()))) + "\n");
    return table;
  }

  private static Optional<Recoveries> recoveries(List<PerturbationResults> fits) {
    if (!fits.stream().allMatch(each -> each.recovery().isDefined())) {
      return Optional.empty();
    }
    return Optional.of(
        new Recoveries(
            fits.getFirst().choice().change().text(), fits.stream().map(each -> each.recovery().atEnd()).toList(),
            fits.stream().flatMap(each -> each.recovery().draws().stream()).toList()));
  }

  private static boolean isComplete(Fit fit) {
    return FitPlan.read(fit.directory()).filter(plan -> plan.isComplete(FitPlan.Stage.EVALUATION)).isPresent();
  }

  private static PerturbRequest in(Path directory, PerturbRequest request) {
    PerturbRequest ofFit = OptionGroup.copy(request);
    ofFit.directory = directory;
    return ofFit;
  }
}

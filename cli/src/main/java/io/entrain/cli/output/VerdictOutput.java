package io.entrain.cli.output;

import io.entrain.cli.plot.Format;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.job.JobEvent;
import io.entrain.job.PerturbJob;
import io.entrain.job.Warning;
import io.entrain.job.fit.PerturbFoldsJob;
import io.entrain.job.fit.ReportJob;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.Recovery;
import io.entrain.perturbation.TimeJump;
import io.entrain.request.PerturbRequest;
import io.entrain.result.Document;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.SessionEffect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Shows the result of {@code perturb}, in one network or in the fits of a cross-validation. */
public final class VerdictOutput extends JobConsole {

  /** The log that has all lines if the result is brief. */
  private static final String LOG = "perturb.log";

  /** One perturbation as JSON. Times count from the event that the recorded trials are aligned to. */
  private record Fields(
      String perturbation, double fromS, double toS, int checkpointLoop, int neurons, int pairs, List<EffectVerdict> effects,
      List<SessionEffect> sessions, @Nullable Estimate recovery, double @Nullable [] recoveryPeriodS, List<Double> recoveryDraws,
      @Nullable TimeJump timeJump, List<Path> files, List<Warning> warnings, List<Warning> caveats, Document document) {}

  private final Path directory;
  private final boolean savesElsewhere;
  private final List<Path> written = new ArrayList<>();

  /** {@code figures}: their format; null: none are drawn. */
  VerdictOutput(Screen screen, PerturbRequest request, @Nullable Format figures) {
    super(screen, figures);
    directory = request.directory;
    savesElsewhere = request.saveIn != null;
    holdWarnings();
  }

  /** Draws a perturbation as soon as it is complete. */
  @Override
  public void report(JobEvent event) {
    PerturbJob.Effect effect = (PerturbJob.Effect) event;
    PerturbationResults results = effect.results();
    Recovery recovery = results.recovery();
    Document document = effect.document();
    List<Path> files = new ArrayList<>(effect.files());
    files.addAll(draw(document.files(), folderOf(files.getFirst())));
    written.addAll(files);
    screen.result(
        new Fields(
            results.choice().change().text(), effect.seconds(results.fromMs()), effect.seconds(results.toMs()),
            results.checkpointLoop(), results.perturbed().neurons().length, results.trials(), effect.verdicts(), effect.sessions(),
            recovery.isDefined() ? recovery.atEnd() : null,
            recovery.isDefined() ? new double[] {effect.seconds(recovery.fromMs()), effect.seconds(recovery.toMs())} : null,
            recovery.draws(), results.timeJump().orElse(null), files, effect.warnings(), effect.caveats(), document));
  }

  void print(PerturbJob.Result result) {
    screen.logTo(directory.resolve(LOG));
    if (result.effects().size() > 1) {
      for (PerturbJob.Effect effect : result.effects()) {
        new DocumentText(effect.document(), Map.of()).printLong(screen);
        screen.line("");
      }
    }
    show(result.document(), directory, withReport(draws() ? "Figures" : "Tables", folderOf(written.getFirst())));
    printFiles(written);
  }

  void print(PerturbFoldsJob.Result result) {
    screen.logTo(directory.resolve(LOG));
    screen.result(result);
    show(result.document(), directory, withReport("Tables", folderOf(result.files().getFirst())));
    printFiles(result.files());
  }

  /** Adds the results to the report of the directory, if it has one. Returns the links to their folder and to this report. */
  private Map<String, Path> withReport(String label, Path folder) {
    Map<String, Path> links = new LinkedHashMap<>(Map.of(label, folder));
    if (!savesElsewhere) {
      try {
        ReportJob.renew(directory, context(1)).ifPresent(report -> links.put("Report", report.file()));
      } catch (ConfigException | DataFileException e) {
        screen.notice("the results are saved, but the report was not renewed: " + e.getMessage());
      }
    }
    return links;
  }

  /** The folder of a result, with the data directory as the user has named it. */
  private static Path folderOf(Path result) {
    return Objects.requireNonNull(result.getParent());
  }
}

package io.entrain.cli.output;

import io.entrain.cli.plot.Format;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.job.PerturbJob;
import io.entrain.job.ScreenJob;
import io.entrain.job.Warning;
import io.entrain.job.fit.PerturbFoldsJob;
import io.entrain.job.fit.ReportJob;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.ReadoutChange;
import io.entrain.perturbation.ReadoutEffect;
import io.entrain.perturbation.Recovery;
import io.entrain.perturbation.ScreenResults;
import io.entrain.perturbation.TimeJump;
import io.entrain.request.PerturbRequest;
import io.entrain.result.Document;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.SessionEffect;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows the result of {@code perturb}, in one network or in the fits of a cross-validation. */
public final class VerdictOutput extends JobConsole {

  /** The log that has all lines if the result is brief. */
  private static final String LOG = "perturb.log";

  /** One perturbation as JSON. Times count from the event that the recorded trials are aligned to. */
  private record Fields(
      String name, String perturbation, double fromS, double toS, int checkpointLoop, int neurons, int pairs,
      List<EffectVerdict> effects, List<SessionEffect> sessions, @Nullable Estimate recovery, double @Nullable [] recoveryPeriodS,
      List<Double> recoveryDraws, @Nullable TimeJump timeJump, List<ReadoutChange.Row> readout, List<Path> files, List<Warning> warnings,
      List<Warning> caveats,
      Document document) {}

  /** A screen as JSON. Its matrices are in the first of the files. */
  private record ScreenFields(
      String name, String perturbation, double fromS, double toS, int checkpointLoop, int neurons, int units, int pairs, long tested,
      long found, long zeroByConstruction, List<Path> files, List<Warning> warnings, Document document) {}

  private final Path directory;
  private final boolean savesElsewhere;

  /** {@code figures}: their format; null: none are drawn. */
  VerdictOutput(Screen screen, PerturbRequest request, @Nullable Format figures) {
    super(screen, figures);
    directory = request.directory;
    savesElsewhere = request.saveIn != null;
    holdWarnings();
  }

  /** Prints an object in JSON for each perturbation. Of a scan, only the figure with all of them is drawn. */
  void print(PerturbJob.Result result) {
    boolean isScan = !result.scanFiles().isEmpty();
    Path folder = folderOf(isScan ? result.scanFiles().getFirst() : result.effects().getFirst().files().getFirst());
    List<Path> drawn = draw(result.document().files(), folder);
    Set<Path> written = new LinkedHashSet<>(result.scanFiles());
    screen.logTo(directory.resolve(LOG));
    for (int row = 0; row < result.effects().size(); row++) {
      PerturbJob.Effect effect = result.effects().get(row);
      Document document = result.documents().get(row);
      screen.result(fields(effect, Stream.concat(effect.files().stream(), drawn.stream()).toList(), document));
      written.addAll(effect.files());
      if (isScan && screen.isRead()) {
        new DocumentText(document, Map.of()).printLong(screen);
        screen.line("");
      }
    }
    written.addAll(drawn);
    show(result.document(), directory, withReport(draws() ? "Figures" : "Tables", folder));
    printFiles(List.copyOf(written));
  }

  private static Fields fields(PerturbJob.Effect effect, List<Path> files, Document document) {
    PerturbationResults results = effect.results();
    Recovery recovery = results.recovery();
    return new Fields(
        results.choice().fileName(), results.choice().change().text(), effect.seconds(results.fromMs()), effect.seconds(results.toMs()),
        results.checkpointLoop(), results.perturbed().neurons().length, results.trials(), effect.verdicts(), effect.sessions(),
        recovery.isDefined() ? recovery.atEnd() : null,
        recovery.isDefined() ? new double[] {effect.seconds(recovery.fromMs()), effect.seconds(recovery.toMs())} : null,
        recovery.draws(), results.timeJump().orElse(null), results.readout().map(ReadoutEffect::rows).orElse(List.of()), files,
        effect.warnings(), effect.caveats(), document);
  }

  void print(ScreenJob.Result result) {
    ScreenResults results = result.screen();
    List<Path> files = Stream.concat(Stream.of(result.file()), draw(result.document().files(), folderOf(result.file())).stream()).toList();
    screen.logTo(directory.resolve(LOG));
    screen.result(
        new ScreenFields(
            results.choice().fileName(), results.choice().change().text(), result.periodS()[0], result.periodS()[1],
            results.weights().loop(), results.rows().size(), results.units(), results.trials(), results.tests(), results.found().count(),
            results.unreached(), files, result.warnings(), result.document()));
    show(result.document(), directory, withReport(draws() ? "Figures" : "Arrays", folderOf(result.file())));
    printFiles(files);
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

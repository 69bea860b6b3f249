package io.entrain.cli.output;

import io.entrain.config.expression.ValueText;
import io.entrain.files.SafeText;
import io.entrain.job.JobEvent;
import io.entrain.job.PerturbJob;
import io.entrain.job.Warning;
import io.entrain.job.fit.DirectoryIdentity;
import io.entrain.linalg.Quantiles;
import io.entrain.metrics.RecordedTrials;
import io.entrain.perturbation.Effect;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.Recovery;
import io.entrain.perturbation.TaskEffects;
import io.entrain.perturbation.TimeBins;
import io.entrain.perturbation.TimeJump;
import io.entrain.plot.Format;
import io.entrain.plot.PerturbationFigure;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.Reason;
import io.entrain.verdict.SessionEffect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Prints a row with a verdict for each group of neurons that a perturbation may affect, and draws their rates. */
public final class VerdictOutput extends JobConsole {
  /** The log that has all lines if the result is brief. */
  static final String LOG = "perturb.log";

  private static final int MAX_SESSION_ROWS = 20;
  private static final int MAX_NAMES = 8;

  /** One perturbation as JSON. Times count from the event that the recorded trials are aligned to. */
  private record Fields(
      String perturbation,
      double fromS,
      double toS,
      int checkpointLoop,
      int neurons,
      int pairs,
      List<EffectVerdict> effects,
      List<SessionEffect> sessions,
      @Nullable Estimate recovery,
      List<Double> recoveryDraws,
      @Nullable TimeJump timeJump,
      List<Path> files,
      List<Warning> warnings,
      List<Warning> caveats) {}

  private final Path directory;
  private final @Nullable Format figures;

  /** {@code figures}: their format; null: none are drawn. */
  VerdictOutput(Screen screen, Path directory, @Nullable Format figures) {
    super(screen, figures);
    this.directory = directory;
    this.figures = figures;
  }

  /** Runs perturbations, and prints their verdicts. {@code format}: of the figures; null: none are drawn. */
  public static void run(PerturbJob.Request request, Screen screen, @Nullable Format format, Contexts contexts) {
    if (DirectoryIdentity.of(request.directory()) instanceof DirectoryIdentity.Study) {
      CrossValidationOutput.perturb(request, screen, contexts);
      return;
    }
    try (VerdictOutput console = new VerdictOutput(screen, request.directory(), format)) {
      List<PerturbJob.Effect> effects = PerturbJob.run(request, contexts.of(console)).effects();
      console.endStep();
      screen.brief(() -> {
        BriefResult brief = EffectsBrief.of(effects, console.takeUnseen());
        brief.link(format == null ? "Tables" : "Figures", folderOf(effects.getFirst().files().getFirst()));
        return brief;
      });
    }
  }

  @Override
  public void report(JobEvent event) {
    PerturbJob.Effect effect = (PerturbJob.Effect) event;
    PerturbationResults results = effect.results();
    endStep();
    screen.logTo(directory.resolve(LOG));
    screen.text("%s, %d pairs of trials of each task".formatted(subject(effect), results.trials()));
    table(effect.verdicts()).lines().forEach(screen::line);
    screen.text(
        "The 95 % interval of sampling noise leaves out the errors of the model."
            + (effect.recorded().isPresent() ? " What happens after the perturbation is not validated." : ""));
    printWithinNoise(effect.verdicts(), screen);
    printSessions(effect, screen);
    printRecovery(effect, screen);
    if (!results.controls().isEmpty()) {
      screen.text(controls(results));
    }
    List<Path> files = new ArrayList<>(effect.files());
    if (figures != null) {
      List<Path> drawn = during("drawing", () -> PerturbationFigure.writeSummary(results, effect.verdicts(), directory, figures));
      files.addAll(drawn);
      screen.text("figure: " + drawn.getFirst());
      if (results.recovery().isDefined()) {
        screen.text("recovery: " + drawn.get(1));
      }
    }
    screen.result(
        new Fields(
            results.choice().change().text(), edgeS(effect, results.bins().during()), edgeS(effect, results.bins().after()),
            results.checkpointLoop(), results.perturbed().neurons().length, results.trials(),
            effect.verdicts(), effect.sessions(), results.recovery().isDefined() ? results.recovery().atEnd() : null,
            results.recoveryDraws(), results.timeJump().orElse(null), files, effect.warnings(), effect.caveats()));
  }

  /** The folder of a result, with the data directory as the user has named it. */
  static Path folderOf(Path result) {
    return Objects.requireNonNull(result.getParent());
  }

  /** What was perturbed, and when. */
  static String subject(PerturbJob.Effect effect) {
    return "%s, %s s after %s: %s".formatted(
        effect.title(), period(effect), effect.recorded().map(RecordedTrials::event).orElse("the stimulus"),
        PerturbationOutput.changed(effect.results()));
  }

  /** The seconds in which it was perturbed, such as {@code 0.1 to 0.4}. */
  static String period(PerturbJob.Effect effect) {
    TimeBins bins = effect.results().bins();
    return ValueText.plain(edgeS(effect, bins.during())) + " to " + ValueText.plain(edgeS(effect, bins.after()));
  }

  /** The beginning of a bin, in seconds after the event that the recorded trials are aligned to. */
  private static double edgeS(PerturbJob.Effect effect, int bin) {
    return Math.rint(effect.recorded().map(RecordedTrials::startMs).orElse(0.0) + effect.results().bins().edgeMs(bin)) / 1000;
  }

  static TextTable table(List<EffectVerdict> verdicts) {
    TextTable table = new TextTable(headings());
    verdicts.forEach(each -> table.add(cells(each, each.verdictText() + ": " + each.explanation())));
    return table;
  }

  static String[] headings() {
    return new String[] {"GROUP", "RATE (Hz)", "CHANGE", "SAMPLING NOISE", "VERDICT"};
  }

  /** The row of a group under the {@link #headings}. */
  static String[] cells(EffectVerdict effect, String verdict) {
    return new String[] {
      SafeText.printableWords(effect.group()) + " (" + effect.neurons() + ")", String.format(Locale.ROOT, "%.2f", effect.rateHz()),
      hz(effect.changeHz()), hz(effect.lowHz()) + " to " + hz(effect.highHz()), verdict
    };
  }

  /** Prints the largest effects in the sessions of a pooled network. Sessions that the perturbation has not reached are left out. */
  static void printSessions(PerturbJob.Effect effect, Screen screen) {
    TextTable table = new TextTable("  SESSION", "NEURONS", "RATE (Hz)", "CHANGE", "SAMPLING NOISE", "VERDICT");
    effect.sessions().stream().filter(row -> row.effect().changeHz() != 0)
        .sorted(Comparator.comparingDouble(row -> -Math.abs(row.effect().changeHz()))).limit(MAX_SESSION_ROWS).forEach(row -> {
          EffectVerdict each = row.effect();
          table.add(
              "  " + SafeText.printableWords(row.session()), each.neurons() + " of " + SafeText.printableWords(each.group()),
              String.format(Locale.ROOT, "%.2f", each.rateHz()), hz(each.changeHz()), hz(each.lowHz()) + " to " + hz(each.highHz()),
              each.verdictText());
        });
    if (table.rows() > 0) {
      screen.text("The largest effects by session; all are in " + effect.files().getLast());
      table.lines().forEach(screen::line);
    }
  }

  /** Says how much of the difference between conditions returns, if this is defined. */
  static void printRecovery(PerturbJob.Effect effect, Screen screen) {
    Recovery recovery = effect.results().recovery();
    if (recovery.isDefined()) {
      boolean learned = effect.verdicts().getFirst().reason() != Reason.NO_RECORDING;
      screen.text(
          "Recovery: the trials end with %d \u00b1 %d %% of the usual difference between the conditions.%s".formatted(
              Math.round(100 * recovery.atEnd().mean()), Math.round(100 * recovery.atEnd().error()),
              learned ? " Nothing supports this for the brain: networks with equal scores differ widely in it." : ""));
    }
    printDraws(effect.results().recoveryDraws(), screen);
  }

  static void printDraws(List<Double> recoveries, Screen screen) {
    if (!recoveries.isEmpty()) {
      double[] sorted = recoveries.stream().mapToDouble(recovery -> 100 * recovery).sorted().toArray();
      screen.text(
          "With %d random draws of as many neurons, the recovery is %d to %d %%, with a median of %d %%.".formatted(
              sorted.length, Math.round(sorted[0]), Math.round(sorted[sorted.length - 1]), Math.round(Quantiles.of(sorted).median())));
    }
  }

  static String controls(PerturbationResults results) {
    ToDoubleFunction<Function<TaskEffects, Effect>> meanHz = set -> results.tasks().stream().map(set)
        .mapToDouble(effect -> effect.in(TimeBins.Period.DURING).changeHz().mean()).average().orElseThrow();
    DoubleSummaryStatistics controls = IntStream.range(0, results.controls().size())
        .mapToDouble(control -> meanHz.applyAsDouble(task -> task.controls().get(control))).summaryStatistics();
    return "All other neurons change by %s Hz; with %d random sets of the same size and rate, by %s to %s Hz."
        .formatted(hz(meanHz.applyAsDouble(TaskEffects::perturbation)), controls.getCount(), hz(controls.getMin()), hz(controls.getMax()));
  }

  static String hz(double change) {
    return String.format(Locale.ROOT, "%+.2f", change);
  }

  static String hz(Estimate change) {
    return String.format(Locale.ROOT, "%+.2f \u00b1 %.2f", change.mean(), change.error());
  }

  /** Names the groups whose change could be 0. */
  static void printWithinNoise(List<EffectVerdict> verdicts, Screen screen) {
    List<EffectVerdict> uncertain = verdicts.stream().filter(EffectVerdict::withinNoise).toList();
    if (!uncertain.isEmpty()) {
      String groups = SafeText.list(uncertain, MAX_NAMES, verdict -> SafeText.printableWords(verdict.group()));
      screen.text("The change of " + groups + " is within its noise: the interval includes 0.");
    }
  }
}

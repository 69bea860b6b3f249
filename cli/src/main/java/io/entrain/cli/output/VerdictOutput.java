package io.entrain.cli.output;

import io.entrain.figure.PerturbationFigures;
import io.entrain.files.SafeText;
import io.entrain.job.JobEvent;
import io.entrain.job.PerturbJob;
import io.entrain.job.Warning;
import io.entrain.perturbation.Effect;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.Recovery;
import io.entrain.perturbation.TaskEffects;
import io.entrain.perturbation.TimeJump;
import io.entrain.plot.FigureFiles;
import io.entrain.plot.Format;
import io.entrain.recording.RecordedTrials;
import io.entrain.result.Attachment;
import io.entrain.table.PerturbationTables;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.FoldEffects;
import io.entrain.verdict.SessionEffect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Prints a row with a verdict for each group of neurons that a perturbation may affect, and draws their rates. */
public final class VerdictOutput extends JobConsole {
  /** The log that has all lines if the result is brief. */
  static final String LOG = "perturb.log";

  private static final int MAX_SESSION_ROWS = 20;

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
      double @Nullable [] recoveryPeriodS,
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

  void printBrief(PerturbJob.Result result) {
    endStep();
    screen.brief(() -> {
      BriefResult brief = EffectsBrief.of(result.effects(), takeUnseen());
      brief.link(figures == null ? "Tables" : "Figures", folderOf(result.effects().getFirst().files().getFirst()));
      return brief;
    });
  }

  @Override
  public void report(JobEvent event) {
    PerturbJob.Effect effect = (PerturbJob.Effect) event;
    PerturbationResults results = effect.results();
    Recovery recovery = results.recovery();
    endStep();
    screen.logTo(directory.resolve(LOG));
    screen.text("%s, %d pairs of trials of each task".formatted(subject(effect), results.trials()));
    printTable(effect.verdicts(), screen);
    printSessions(effect, screen);
    printRecovery(effect, screen);
    if (!results.controls().isEmpty()) {
      screen.text(controls(results));
    }
    PerturbationOutput.printMeasures(effect, screen);
    printFiles(effect.files());
    List<Path> files = new ArrayList<>(effect.files());
    if (figures != null) {
      PerturbationFigures shown = new PerturbationFigures(results, effect.recorded());
      List<Attachment> all = new ArrayList<>(Attachment.figures(shown.stored()));
      all.add(Attachment.figure(() -> shown.conditions(effect.doubt().isPresent())));
      all.addAll(PerturbationTables.of(results, effect.recorded()));
      List<Path> drawn = during("drawing", () -> FigureFiles.write(all, folderOf(effect.files().getFirst()), figures));
      files.addAll(drawn);
      screen.text("figure: " + drawn.getFirst());
      if (recovery.isDefined()) {
        screen.text("recovery: " + drawn.get(1));
      }
    }
    screen.result(
        new Fields(
            results.choice().change().text(), effect.seconds(results.fromMs()), effect.seconds(results.toMs()),
            results.checkpointLoop(), results.perturbed().neurons().length, results.trials(),
            effect.verdicts(), effect.sessions(), recovery.isDefined() ? recovery.atEnd() : null,
            recovery.isDefined() ? new double[] {effect.seconds(recovery.fromMs()), effect.seconds(recovery.toMs())} : null,
            recovery.draws(), results.timeJump().orElse(null), files, effect.warnings(), effect.caveats()));
  }

  /** The folder of a result, with the data directory as the user has named it. */
  static Path folderOf(Path result) {
    return Objects.requireNonNull(result.getParent());
  }

  /** What was perturbed, and when. */
  static String subject(PerturbJob.Effect effect) {
    return "%s, %s s after %s: %s".formatted(
        effect.title(), effect.period(), effect.recorded().map(RecordedTrials::event).orElse("the stimulus"),
        PerturbationOutput.changed(effect.results()));
  }

  static void printTable(List<EffectVerdict> verdicts, Screen screen) {
    TextTable table = new TextTable(headings("GROUP"));
    verdicts.forEach(each -> table.add(cells(group(each), each, verdict(each))));
    table.lines().forEach(screen::line);
    screen.text("Changes are in Hz. That in the network has the 95 % interval of the sampling noise of its trials.");
  }

  static String[] headings(String first) {
    return new String[] {first, "RATE (Hz)", "IN THE NETWORK", "IN THE BRAIN", "VERDICT"};
  }

  /** A row under the {@link #headings}. */
  static String[] cells(String first, EffectVerdict effect, String verdict) {
    return new String[] {
      first, String.format(Locale.ROOT, "%.2f", effect.rateHz()), hz(new Estimate(effect.changeHz(), effect.highHz() - effect.changeHz())),
      range(effect), verdict
    };
  }

  static String group(EffectVerdict effect) {
    return SafeText.printableWords(effect.group()) + " (" + effect.neurons() + ")";
  }

  static String range(EffectVerdict effect) {
    return effect.hasRange() ? hz(effect.rangeLowHz()) + " to " + hz(effect.rangeHighHz()) : withoutRange(effect);
  }

  private static String withoutRange(EffectVerdict effect) {
    return effect.trialsNeeded() == null ? "-" : "needs " + effect.trialsNeeded() + " trials";
  }

  /** All fits share the recorded trials, so the range of a cross-validation is the one that covers theirs. */
  static String range(FoldEffects group) {
    List<EffectVerdict> fits = group.verdicts();
    return fits.stream().allMatch(EffectVerdict::hasRange)
        ? hz(fits.stream().mapToDouble(EffectVerdict::rangeLowHz).min().orElseThrow()) + " to "
            + hz(fits.stream().mapToDouble(EffectVerdict::rangeHighHz).max().orElseThrow())
        : withoutRange(fits.getFirst());
  }

  static String verdict(EffectVerdict effect) {
    return effect.verdictText() + ": " + Screen.withFlags(effect.explanation());
  }

  /** Prints the largest effects in the sessions of a pooled network. Sessions that the perturbation has not reached are left out. */
  static void printSessions(PerturbJob.Effect effect, Screen screen) {
    TextTable table = new TextTable(headings("  SESSION: GROUP"));
    effect.sessions().stream().filter(row -> row.effect().changeHz() != 0)
        .sorted(Comparator.comparingDouble(row -> -Math.abs(row.effect().changeHz()))).limit(MAX_SESSION_ROWS).forEach(row -> {
          EffectVerdict each = row.effect();
          table.add(cells("  " + SafeText.printableWords(row.session()) + ": " + group(each), each, each.verdictText()));
        });
    if (table.rows() > 0) {
      screen.text("The largest effects by session; all are in " + effect.files().getLast());
      table.lines().forEach(screen::line);
    }
  }

  static void printRecovery(PerturbJob.Effect effect, Screen screen) {
    recovery(effect).ifPresent(text -> screen.text("Recovery in the network: " + text));
  }

  /** Says how much of the difference between the conditions returns, and when; empty if there is no recovery. */
  static Optional<String> recovery(PerturbJob.Effect effect) {
    Recovery recovery = effect.results().recovery();
    return Optional.of(recovery).filter(Recovery::isDefined).map(
        _ -> "%s of the usual difference between the conditions, %s s%s.".formatted(
            FitBrief.percent(recovery.atEnd().mean(), recovery.atEnd().error()), effect.period(recovery.fromMs(), recovery.toMs()),
            draws(recovery.draws())));
  }

  /** A clause with the spread of the recoveries of random sets of neurons; empty if there are none. */
  static String draws(List<Double> recoveries) {
    LongSummaryStatistics percent = recoveries.stream().mapToLong(recovery -> Math.round(100 * recovery)).summaryStatistics();
    return recoveries.isEmpty()
        ? ""
        : "; %d random draws of the neurons give %d to %d %%".formatted(recoveries.size(), percent.getMin(), percent.getMax());
  }

  static String controls(PerturbationResults results) {
    ToDoubleFunction<Function<TaskEffects, Effect>> meanHz = set -> results.tasks().stream().map(set)
        .mapToDouble(effect -> effect.in(results.bins().measured()).changeHz().mean()).average().orElseThrow();
    DoubleSummaryStatistics controls = IntStream.range(0, results.controls().size())
        .mapToDouble(control -> meanHz.applyAsDouble(task -> task.controls().get(control))).summaryStatistics();
    return "All other neurons change by %s Hz; with %d random sets of the same size and rate, by %s to %s Hz."
        .formatted(hz(meanHz.applyAsDouble(TaskEffects::perturbation)), controls.getCount(), hz(controls.getMin()), hz(controls.getMax()));
  }

  static String hz(double change) {
    return String.format(Locale.ROOT, "%+.2f", change);
  }

  static String hz(Estimate change) {
    return RunText.withError("%+.2f", change.mean(), change.error());
  }
}

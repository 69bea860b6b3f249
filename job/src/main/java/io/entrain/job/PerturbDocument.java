package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.WeightSign;
import io.entrain.files.SafeText;
import io.entrain.fit.method.FitMethod;
import io.entrain.perturbation.Effect;
import io.entrain.perturbation.Effect.PeriodEffect;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.GroupEffect;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.PerturbationTimes;
import io.entrain.perturbation.Recovery;
import io.entrain.perturbation.TaskEffects;
import io.entrain.perturbation.TaskPosition;
import io.entrain.perturbation.TimeBins.Period;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.Attachment;
import io.entrain.result.Document;
import io.entrain.result.Table;
import io.entrain.result.Words;
import io.entrain.result.figure.PerturbationFigures;
import io.entrain.result.figure.ReadoutFigures;
import io.entrain.result.figure.ScanFigure;
import io.entrain.result.table.PerturbationTables;
import io.entrain.training.metrics.DisplayNames;
import io.entrain.training.metrics.TestResults;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.SessionEffect;
import io.entrain.verdict.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The result of {@code perturb} in one network. */
final class PerturbDocument {

  private static final int MAX_NAMES = 8;
  private static final int MAX_SESSION_ROWS = 20;
  private static final String COLUMNS =
      "Neurons that are silenced or driven are not counted. BEYOND 3 S.E. is the share of neurons whose own rate changes clearly, SHAM "
          + "the share that seems to by chance. CONTROLS is that share if random sets are perturbed instead (`controls`). A small "
          + "change of many neurons shows only in CHANGE OF RATE.";
  private static final String TARGETS =
      " TARGETS are the currents that the network has learned; the "
          + "correlation with them is that of single trials, and is low in a period in which they hardly change.";

  private PerturbDocument() {}

  /** The result of one perturbation. */
  static Document of(PerturbJob.Effect effect) {
    PerturbationResults results = effect.results();
    Document document = results.isOfTask() ? ofTask(effect) : ofRates(effect);
    if (!results.groups().getFirst().zeroByConstruction()) {
      IntStream.range(0, results.tasks().size()).forEach(task -> addCondition(effect, task, document));
      document.detail("").say(COLUMNS + (results.isOfTask() ? "" : TARGETS));
    }
    PerturbationFigures figures = new PerturbationFigures(results, effect.recorded());
    document.figures().addAll(figures.stored());
    ReadoutFigures.of(results, effect.recorded()).ifPresent(figure -> {
      document.figures().add(results.isOfTask() ? 0 : document.figures().size(), figure);
      document.attachments().add(ReadoutFigures.table(results.choice().fileName(), List.of(results), effect.recorded()));
    });
    document.attachments().add(Attachment.figure(() -> figures.conditions(effect.doubt().isPresent())));
    document.attachments().addAll(PerturbationTables.of(results, effect.recorded()));
    return document;
  }

  /** The result of a task is the change of its outputs. There is no brain of which a recording could determine anything. */
  private static Document ofTask(PerturbJob.Effect effect) {
    PerturbationResults results = effect.results();
    ReadoutRows rows = ReadoutRows.of(effect).orElseThrow();
    String subject = "%s, %s s: %s; %s".formatted(effect.title(), effect.period(), changed(results), pairs(results));
    Document document = Document.of(rows.answer(), subject, ReadoutRows.header(rows.deletes(), "MEASURE"));
    rows.addTo(document);
    Warning.notes(Stream.concat(effect.caveats().stream(), effect.warnings().stream()).toList()).forEach(document::note);
    Table rates = document.detail("Rates while it lasts", "GROUP", "RATE (Hz)", ReadoutRows.CHANGE + " (Hz)");
    for (GroupEffect group : results.judgedGroups()) {
      rates.add(
          SafeText.printableWords(group.title()) + " (" + group.neurons().length + ")", Words.format("%.2f", group.rateHz()),
          group.zeroByConstruction() ? EffectRows.BY_CONSTRUCTION : EffectRows.hz(group.changeHz()));
    }
    perturbedNeurons(effect).ifPresent(rates::say);
    return document;
  }

  private static String pairs(PerturbationResults ofTask) {
    return ofTask.trials() + " pairs of trials with " + ReadoutRows.inputs(ofTask.readout().orElseThrow().alone().plan());
  }

  private static Document ofRates(PerturbJob.Effect effect) {
    PerturbationResults results = effect.results();
    List<EffectVerdict> verdicts = EffectRows.largestFirst(effect.verdicts(), EffectVerdict::changeHz);
    Optional<ReadoutRows> decoder = ReadoutRows.of(effect);
    String answer = answer(verdicts) + decoder.map(each -> " " + each.answer()).orElse("");
    Document document = Document.of(answer, subject(effect), EffectRows.header("GROUP"));
    EffectRows rows = new EffectRows(document);
    verdicts.forEach(each -> EffectRows.add(document.findings(), group(each), each, word(each) + " " + rows.footnote(each)));
    decoder.ifPresent(each -> each.addDecoderTo(document));
    recovery(effect).ifPresent(text -> document.note("Recovery in the network: " + text));
    if (!effect.sessions().isEmpty()) {
      document.note(
          "Of the effects in single sessions, " + EffectRows.determined(effect.sessions().stream().map(SessionEffect::effect).toList())
              + ".");
    }
    if (!results.controls().isEmpty()) {
      document.note(controls(results));
    }
    rows.addWarnings(Stream.concat(effect.caveats().stream(), effect.warnings().stream()).toList());

    Table about = document.detail("");
    about.say(
        "Changes are in Hz. That in the network has the 95 %% interval of the sampling noise of %d pairs of trials of each condition."
            .formatted(results.trials()));
    perturbedNeurons(effect).ifPresent(about::say);
    addSessions(effect, document);
    return document;
  }

  /** An overview of several perturbations. The details and figures of each are in a separate result. */
  static Document ofScan(String name, List<PerturbJob.Effect> effects, List<Warning> warnings) {
    List<PerturbationResults> results = effects.stream().map(PerturbJob.Effect::results).toList();
    Document document = results.getFirst().isOfTask() ? scanOfTask(effects, warnings) : scanOfRates(effects, warnings);
    boolean doubted = effects.stream().anyMatch(effect -> effect.doubt().isPresent());
    document.figures().add(ScanFigure.of(name, results, effects.getFirst().recorded(), doubted));
    if (results.getFirst().readout().isPresent()) {
      document.attachments().add(ReadoutFigures.table(name, results, effects.getFirst().recorded()));
    }
    return document;
  }

  private static Document scanOfTask(List<PerturbJob.Effect> effects, List<Warning> warnings) {
    boolean deletes = effects.stream().anyMatch(effect -> ReadoutRows.of(effect).orElseThrow().deletes());
    PerturbationResults first = effects.getFirst().results();
    Document document = Document.of(
        "These are the effects of " + Words.counted(effects.size(), "perturbation") + " on the outputs.", "each in " + pairs(first),
        ReadoutRows.header(deletes, "PERTURBATION", "TIME (s)", "MEASURE"));
    effects.forEach(
        effect -> document.findings().add(ReadoutRows.of(effect).orElseThrow().headline(deletes, effect.title(), effect.period())));
    ReadoutRows.whyNoChoices(first.readout().orElseThrow().alone().plan()).ifPresent(document::note);
    if (deletes) {
      document.note(ReadoutRows.DELETION);
    }
    Warning.notes(warnings).forEach(document::note);
    return document;
  }

  private static Document scanOfRates(List<PerturbJob.Effect> effects, List<Warning> warnings) {
    List<EffectVerdict> verdicts = effects.stream().flatMap(effect -> effect.verdicts().stream()).toList();
    Document document = Document.of(
        "Of the effects of " + Words.counted(effects.size(), "perturbation") + ", " + EffectRows.determined(verdicts) + ".", "",
        "PERTURBATION", "GROUP", "TIME (s)", "NETWORK (Hz)", "IN THE BRAIN");
    EffectRows rows = new EffectRows(document);
    for (PerturbJob.Effect effect : effects) {
      for (EffectVerdict each : effect.verdicts()) {
        String brain = each.hasRange() || each.trialsNeeded() != null ? EffectRows.range(List.of(each)) : word(each);
        document.findings().add(
            4, EffectRows.tone(each), effect.title(), SafeText.printableWords(each.group()), effect.period(),
            each.zeroByConstruction() ? EffectRows.BY_CONSTRUCTION : EffectRows.hz(each.changeHz()),
            brain + " " + rows.footnote(each));
      }
    }
    for (PerturbJob.Effect effect : effects) {
      String title = PerturbationTimes.title(effect.title(), effect.period());
      recovery(effect).ifPresent(text -> document.note("Recovery after " + title + ": " + text));
      ReadoutRows.of(effect).ifPresent(decoder -> document.note("With " + title + ": " + decoder.answer()));
    }
    effects.getFirst().results().readout().ifPresent(decoder -> decoder.alone().readout().notes().forEach(document::note));
    rows.addWarnings(warnings);
    return document;
  }

  private static String answer(List<EffectVerdict> largestFirst) {
    if (largestFirst.stream().allMatch(EffectVerdict::zeroByConstruction)) {
      return EffectRows.allByConstruction(largestFirst.stream().map(EffectVerdict::group).toList());
    }
    EffectVerdict largest = largestFirst.stream().filter(each -> !each.zeroByConstruction()).findFirst().orElseThrow();
    String noise = largest.withinNoise() ? " (within its noise)" : "";
    String brain =
        largest.hasRange() ? " In the recorded brain, it is " + EffectRows.range(List.of(largest)) + " Hz." : switch (largest.reason()) {
          case NO_RECORDING, ENDS_IN_STIMULUS -> "";
          case SIGN_ONLY -> " Recorded trials show this sign.";
          default -> largest.verdict() == Verdict.DOUBTED ? " Do not rely on it." : " That in the brain is not determined.";
        };
    return "%s %s Hz in the network%s.%s"
        .formatted(EffectRows.change(largest.group(), largestFirst.size()), EffectRows.hz(largest.changeHz()), noise, brain);
  }

  private static String subject(PerturbJob.Effect effect) {
    String event = effect.recorded().map(RecordedTrials::event).orElse("the stimulus");
    return "%s, %s s after %s: %s".formatted(effect.title(), effect.period(), event, changed(effect.results()));
  }

  private static String changed(PerturbationResults results) {
    if (results.choice().change() instanceof InputChange) {
      return "other inputs";
    } else if (results.synapses() > 0) {
      return results.synapses() + " synapses";
    }
    int[] neurons = results.perturbed().neurons();
    long hidden = Arrays.stream(neurons).filter(neuron -> neuron >= results.recordedNeurons() && neuron < results.networkNeurons()).count();
    boolean mixed = hidden > 0 && hidden < neurons.length;
    double rateHz = results.perturbed().rateHz();
    return neurons.length + " neurons" + (hidden > 0 ? ", " + hidden + " of them hidden" : "")
        + (Double.isNaN(rateHz) ? "" : Words.format(" (mean rate %.2f Hz%s)", rateHz, mixed ? " without these" : ""));
  }

  private static String group(EffectVerdict effect) {
    return SafeText.printableWords(effect.group()) + " (" + effect.neurons() + ")";
  }

  private static String word(EffectVerdict effect) {
    return effect.verdict().text().toLowerCase(Locale.ROOT);
  }

  /** How much of the difference between the conditions returns, and when. */
  private static Optional<String> recovery(PerturbJob.Effect effect) {
    return Optional.of(effect.results().recovery()).filter(Recovery::isDefined).map(
        recovery -> "%s of the usual difference between the conditions, %s s%s.".formatted(
            Words.wholePercent(recovery.atEnd().mean(), recovery.atEnd().error()), effect.period(recovery.fromMs(), recovery.toMs()),
            EffectRows.draws(recovery.draws())));
  }

  private static String controls(PerturbationResults results) {
    ToDoubleFunction<Function<TaskEffects, Effect>> meanHz = set -> results.tasks().stream().map(set)
        .mapToDouble(effect -> effect.in(results.bins().measured()).changeHz().mean()).average().orElseThrow();
    DoubleSummaryStatistics controls = IntStream.range(0, results.controls().size())
        .mapToDouble(control -> meanHz.applyAsDouble(task -> task.controls().get(control))).summaryStatistics();
    return Words.format(
        "All other neurons change by %+.2f Hz; with %d random sets of the same size and rate, by %+.2f to %+.2f Hz.",
        meanHz.applyAsDouble(TaskEffects::perturbation), controls.getCount(), controls.getMin(), controls.getMax());
  }

  /**
   * Names the neurons that were silenced or driven, and the areas of the others; empty if there are none, or if they are feed-forward
   * neurons. Their kind is left out if it is only a name, as in a network that has learned recorded trials with free signs.
   */
  private static Optional<String> perturbedNeurons(PerturbJob.Effect effect) {
    PerturbationResults results = effect.results();
    ExperimentConfig config = effect.config();
    AttributeTable attributes = effect.neurons();
    int allNeurons = results.networkNeurons();
    int[] neurons = results.perturbed().neurons();
    if (neurons.length == 0 || neurons[neurons.length - 1] >= allNeurons) {
      return Optional.empty();
    }
    List<Integer> perturbed = Arrays.stream(neurons).boxed().toList();
    StringBuilder text = new StringBuilder("perturbed neurons, counted from 1: ");
    text.append(SafeText.list(perturbed, MAX_NAMES, neuron -> String.valueOf(neuron + 1)));
    if ((effect.recorded().isEmpty() && !results.isOfTask() && !FitMethod.of(config).hasHiddenPopulation())
        || config.dynamics().learning().bounds().sign() == WeightSign.DALE) {
      long excitatory = Arrays.stream(neurons).filter(config.population()::isExcitatory).count();
      text.append(" (").append(excitatory).append(" excitatory, ").append(neurons.length - excitatory).append(" inhibitory)");
    }
    List<Integer> units = perturbed.stream().filter(neuron -> neuron < results.recordedNeurons()).toList();
    if (attributes.has(TestResults.ID) && !units.isEmpty()) {
      DisplayNames labels = new DisplayNames(attributes);
      text.append("; your units ").append(SafeText.list(units, MAX_NAMES, neuron -> labels.of(neuron, "")));
    }
    List<String> areas = IntStream.range(0, allNeurons).filter(neuron -> Arrays.binarySearch(neurons, neuron) < 0)
        .mapToObj(neuron -> attributes.textOr(TestResults.AREA, neuron, "")).filter(area -> !area.isEmpty()).distinct().sorted().toList();
    return Optional.of(text + (areas.isEmpty() ? "" : "; the others are in " + SafeText.list(areas, MAX_NAMES, area -> area)));
  }

  /** Sessions that the perturbation has not reached are left out. */
  private static void addSessions(PerturbJob.Effect effect, Document document) {
    List<SessionEffect> reached = effect.sessions().stream().filter(row -> row.effect().changeHz() != 0).toList();
    if (!reached.isEmpty()) {
      String title = "The largest effects by session; all are in " + effect.files().getLast().getFileName();
      Table table = document.detail(title, EffectRows.header("SESSION: GROUP"));
      EffectRows.largestFirst(reached, row -> row.effect().changeHz()).stream().limit(MAX_SESSION_ROWS).forEach(
          row -> EffectRows
              .add(table, SafeText.printableWords(row.session()) + ": " + group(row.effect()), row.effect(), row.effect().verdictText()));
    }
  }

  private static void addCondition(PerturbJob.Effect effect, int task, Document document) {
    TaskEffects effects = effect.results().tasks().get(task);
    Effect perturbed = effects.perturbation();
    String name =
        effect.recorded().map(RecordedTrials::conditions).filter(names -> task < names.size()).map(names -> names.get(task)).orElse("");
    boolean isTask = effect.results().isOfTask();
    UnaryOperator<String[]> shown = cells -> Arrays.copyOf(cells, cells.length - (isTask ? 1 : 0)); // a task has no targets
    Table table = document.detail(
        isTask ? "Single neurons" : "Condition " + (task + 1) + (name.isEmpty() ? "" : ": " + name),
        shown.apply(
            new String[] {
              "PERIOD", "CHANGE OF RATE (" + perturbed.neurons() + " NEURONS)", "BEYOND 3 S.E.", "SHAM", "CONTROLS",
              "CORRELATION WITH TARGETS"}));
    List<String> positions = new ArrayList<>();
    for (Period period : Period.values()) {
      PeriodEffect part = perturbed.in(period);
      String when = period.name().toLowerCase(Locale.ROOT);
      if (!Double.isNaN(part.changeHz().mean())) {
        table.add(
            shown.apply(
                new String[] {
                  when, hz(part.changeHz()), Words.percent(part.beyond()), Words.percent(effects.sham().in(period).beyond()),
                  beyondInControls(effects.controls(), period),
                  Words.format("%.3f -> %.3f", part.correlationAlone().mean(), part.correlationChanged().mean())}));
      }
      Estimate position = perturbed.position().in(period);
      if (!Double.isNaN(position.mean())) {
        positions.add(when + " " + Words.withError("%.2f", position.mean(), position.error()));
      }
    }
    double halfTimeMs = effects.halfTimeMs();
    if (!Double.isNaN(halfTimeMs)) {
      table.say(
          "half of the effect is gone "
              + (Double.isInfinite(halfTimeMs) ? "only after the trial" : Words.format("after %.0f ms", halfTimeMs)));
    }
    if (effect.results().tasks().size() > 1) {
      addPosition(task, perturbed.position(), String.join(", ", positions), table);
    }
    if (perturbed.events() > 0) {
      table.say(
          "not included: " + perturbed.events() + " pairs with a population event, in which the rate changed by "
              + hz(perturbed.eventChangeHz()));
    }
  }

  /** How far the activity moves towards another condition. {@code periods}: the position in each period in which it is known. */
  private static void addPosition(int task, TaskPosition position, String periods, Table table) {
    table.say(
        position.other() >= 0 && !periods.isEmpty()
            ? "between condition %d (0) and condition %d (1): %s".formatted(position.other() + 1, task + 1, periods)
            : "between the conditions: not known, because their activity does not differ more than by chance; more trials may show it");
    if (!Double.isNaN(position.nearerChanged())) {
      table.say(
          "%s of the trials end nearer to another condition, %s without the perturbation"
              .formatted(Words.percent(position.nearerChanged()), Words.percent(position.nearerAlone())));
    } else if (!periods.isEmpty()) {
      table.say("near which condition the trials end is not known: the conditions do not differ enough at their end");
    }
  }

  private static String beyondInControls(List<Effect> controls, Period period) {
    DoubleSummaryStatistics shares = controls.stream().mapToDouble(control -> control.in(period).beyond()).summaryStatistics();
    return controls.isEmpty()
        ? "-"
        : Words.percent(shares.getAverage()) + " (" + Words.percent(shares.getMin()) + " to " + Words.percent(shares.getMax()) + ")";
  }

  private static String hz(Estimate rate) {
    return Words.withError("%+.3f", rate.mean(), rate.error()) + " Hz";
  }
}

package io.entrain.job;

import io.entrain.files.SafeText;
import io.entrain.perturbation.PerturbationTimes;
import io.entrain.perturbation.ReadoutChange;
import io.entrain.perturbation.ReadoutChange.Measure;
import io.entrain.perturbation.ReadoutChange.Quantity;
import io.entrain.perturbation.ReadoutChange.Status;
import io.entrain.perturbation.ReadoutEffect;
import io.entrain.perturbation.ReadoutEffect.Route;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.Document;
import io.entrain.result.Table;
import io.entrain.result.Words;
import io.entrain.training.readout.Readout;
import io.entrain.training.readout.ReadoutPlan;
import io.entrain.training.readout.ReadoutWeights;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The words for what a perturbation did to a readout. */
public final class ReadoutRows {
  static final String CHANGE = "CHANGE \u00b1 S.E.";
  static final String DELETED = "ONLY DELETED";
  static final String DELETION = DELETED + " is the change if the network goes on undisturbed, and the readout merely loses the spikes "
      + "of the silenced neurons. A similar change need not involve the other neurons.";

  private static final String AT_CHANCE = "at chance";
  private static final int MAX_ROWS_BY_CONDITION = 60;
  private static final double MIN_USUAL_OUTPUT = 0.01;

  private final ReadoutEffect effect;
  private final Readout readout;
  private final Optional<RecordedTrials> recorded;

  private ReadoutRows(ReadoutEffect effect, Optional<RecordedTrials> recorded) {
    this.effect = effect;
    this.recorded = recorded;
    readout = effect.alone().readout();
  }

  /** Empty if the network has no readout. */
  public static Optional<ReadoutRows> of(PerturbJob.Effect effect) {
    return effect.results().readout().map(own -> new ReadoutRows(own, effect.recorded()));
  }

  /** Says which inputs the trials of a task had. */
  static String inputs(ReadoutPlan plan) {
    return switch (plan.inputs()) {
      case STORED -> "the held-out inputs";
      case GIVEN -> "the given inputs";
      case SIGNALS -> "the given signals";
    };
  }

  /** The note for trials that could choose, but do not know when. */
  static Optional<String> whyNoChoices(ReadoutPlan plan) {
    boolean missing = plan.readout().isOfTask() && plan.readout().decisions() > 0 && plan.asked(0, 0) == null;
    return Optional.of("The trials have no choices, because nothing says when an answer is due; give `wanted` or `choice_window`.")
        .filter(_ -> missing);
  }

  /** The time of a decision after a space; empty if a trial has only one, which is not that of a decoder. */
  static String when(Readout readout, int decision, Optional<RecordedTrials> recorded) {
    if (decision == ReadoutChange.ALL || !(readout.weights() instanceof ReadoutWeights.Counts counts)) {
      return "";
    }
    return counts.windows().stream().filter(window -> window.time() == decision).findFirst()
        .map(window -> " from " + PerturbationTimes.period(window.fromMs(), window.toMs(), recorded) + " s").orElse("");
  }

  /** The main result as a sentence. */
  public String answer() {
    String decoder = "decoder of " + SafeText.printableWords(readout.name());
    if (effect.whyNoSpared().isPresent()) {
      return "The effect on the " + decoder + " is not known: it needs one without the perturbed units, but " + effect.whyNoSpared().get()
          + ".";
    }
    ReadoutChange main = effect.headline().orElseThrow();
    String subject = readout.isOfTask()
        ? "The "
        : "In " + (effect.main() == Route.SPARED ? "a " + decoder + " from the spared units" : "the " + decoder) + ", the ";
    return switch (main.status()) {
      case AT_CHANCE -> "The effect on the %s is not known: %s is at chance in held-out recorded trials, wherever it could change."
          .formatted(decoder, effect.main() == Route.SPARED ? "without the perturbed units, it" : "it");
      case ZERO_BY_CONSTRUCTION -> subject + "change of the " + name(main)
          + " is zero by construction: it depends on no spike that the perturbation can affect.";
      case MEASURED -> subject + name(main) + measured(main) + deletion(main) + ".";
    };
  }

  private String measured(ReadoutChange main) {
    Measure measure = main.quantity().measure();
    String several = readout.decisions() > 1 ? "; no window changes more" : "";
    return Double.isNaN(main.alone().mean())
        ? " is " + change(main)
        : " goes from %s to %s (%s%s)"
            .formatted(
                value(measure, main.alone().mean()), value(measure, main.alone().mean() + main.change().mean()), change(main), several);
  }

  private String deletion(ReadoutChange main) {
    return effect.of(Route.DELETED, main.quantity()).filter(each -> readout.isOfTask() && each.status() == Status.MEASURED)
        .map(each -> "; merely deleting the same spikes from the readout gives " + change(each)).orElse("");
  }

  /** The header of the table of a task. */
  static String[] header(boolean deletes, String... first) {
    return Stream.concat(Stream.of(first), Stream.of("WITHOUT", CHANGE, DELETED).limit(deletes ? 3 : 2)).toArray(String[]::new);
  }

  boolean deletes() {
    return effect.twins().containsKey(Route.DELETED);
  }

  /** Adds the row of each quantity of a task, and the notes that belong to them. */
  void addTo(Document document) {
    for (ReadoutChange each : effect.of(Route.PERTURBED)) {
      document.findings().add(cells(each, deletes(), name(each)));
    }
    whyNoChoices(effect.alone().plan()).ifPresent(document::note);
    if (effect.controls().length > 0) {
      ReadoutChange main = effect.headline().orElseThrow();
      DoubleSummaryStatistics controls = Arrays.stream(effect.controls()).summaryStatistics();
      Measure measure = main.quantity().measure();
      document.note(
          "With %d random sets of the same size and rate, the change of the %s is %s to %s."
              .formatted(
                  controls.getCount(), name(main), change(measure, controls.getMin(), Double.NaN),
                  change(measure, controls.getMax(), Double.NaN)));
    }
    if (deletes()) {
      document.note(DELETION);
    }
  }

  /** The row of the main result in the scan of a task. */
  String[] headline(boolean deletes, String title, String period) {
    ReadoutChange main = effect.headline().orElseThrow();
    return cells(main, deletes, title, period, name(main));
  }

  private String[] cells(ReadoutChange change, boolean deletes, String... first) {
    Stream<String> numbers = Stream.of(
        value(change.quantity().measure(), change.alone().mean()), change(change), change(Route.DELETED, change.quantity()));
    return Stream.concat(Stream.of(first), numbers.limit(deletes ? 3 : 2)).toArray(String[]::new);
  }

  /** Adds the notes and the tables of a decoder. The change of the whole decoder stands only beside that of the deletion. */
  void addDecoderTo(Document document) {
    effect.headline().filter(main -> main.status() == Status.MEASURED).ifPresent(main -> {
      String heldOut = heldOut(main);
      if (!heldOut.equals("-")) {
        document.note("In held-out recorded trials, the " + name(main) + " of this decoder is " + heldOut + ".");
      }
      if (effect.main() == Route.SPARED && deletes()) {
        document.note(
            "The decoder of all units changes by %s, and by %s if the same spikes are merely deleted."
                .formatted(change(Route.PERTURBED, main.quantity()), change(Route.DELETED, main.quantity())));
      }
    });
    readout.notes().forEach(document::note);
    if (effect.whyNoSpared().isEmpty() && effect.main() == Route.SPARED) {
      addTable("Decoder of the spared units", Route.SPARED, false, document);
    }
    Table whole = addTable("Decoder of all units", Route.PERTURBED, deletes(), document);
    if (effect.main() == Route.SPARED) {
      whole.say("This decoder reads the perturbed units, so it changes even if the rest of the circuit does not.");
    }
    if (deletes()) {
      whole.say(DELETION);
    }
    addSharesByCondition(document);
  }

  private Table addTable(String title, Route route, boolean deletes, Document document) {
    Table table = document.detail(title, header(deletes, "MEASURE", "HELD OUT"));
    effect.of(route).forEach(each -> table.add(cells(each, deletes, name(each), heldOut(each))));
    return table;
  }

  private void addSharesByCondition(Document document) {
    List<ReadoutChange> shares =
        effect.changes().stream().filter(each -> each.route() == effect.main() && each.quantity().task() != ReadoutChange.ALL).toList();
    if (!shares.isEmpty() && shares.size() <= MAX_ROWS_BY_CONDITION) {
      String decoder = effect.main() == Route.SPARED ? "the spared units" : "all units";
      Table table = document.detail("Choices in each condition, by the decoder of " + decoder, header(false, "MEASURE", "CONDITION"));
      shares.forEach(each -> table.add(cells(each, false, name(each), condition(each.quantity().task()))));
    }
  }

  private String condition(int task) {
    return recorded.map(RecordedTrials::conditions).filter(names -> task < names.size()).map(names -> names.get(task))
        .filter(name -> !name.isEmpty()).map(SafeText::printableWords).orElse(String.valueOf(task + 1));
  }

  private String heldOut(ReadoutChange change) {
    Measure measure = change.quantity().measure();
    Readout own = Objects.requireNonNull(effect.twins().get(change.route())).alone().readout();
    return change.heldOut(own).filter(_ -> measure == Measure.ACCURACY || measure == Measure.R2)
        .map(
            score -> measure.isShare()
                ? Words.percent(score.score(), score.error())
                : Words.withError("%.3f", score.score(), score.error()))
        .orElse("-");
  }

  private String name(ReadoutChange change) {
    return change.name(readout) + when(readout, change.quantity().decision(), recorded);
  }

  private static String value(Measure measure, double value) {
    return measure.isShare() ? Words.percent(value) : Words.number("%" + decimals(measure, value), value);
  }

  /** Three decimals, or more if an output in small units needs them for two digits. */
  private static String decimals(Measure measure, double size) {
    boolean small = measure != Measure.R2 && size != 0 && Math.abs(size) < MIN_USUAL_OUTPUT;
    return "." + (small ? 1 - (int) Math.floor(StrictMath.log10(Math.abs(size))) : 3) + "f";
  }

  private String change(Route route, Quantity quantity) {
    return effect.of(route, quantity).map(ReadoutRows::change).orElse("-");
  }

  private static String change(ReadoutChange change) {
    return switch (change.status()) {
      case ZERO_BY_CONSTRUCTION -> EffectRows.BY_CONSTRUCTION;
      case AT_CHANCE -> AT_CHANCE;
      case MEASURED -> change(change.quantity().measure(), change.change().mean(), change.change().error());
    };
  }

  private static String change(Measure measure, double mean, double error) {
    if (measure.isShare() && mean == 0 && error == 0) {
      return "0 in all pairs"; // an error of 0 would claim that more pairs cannot differ either
    }
    String decimals = decimals(measure, error > Math.abs(mean) ? error : mean);
    return switch (measure) {
      case ACCURACY, SHARE -> Words.withError("%+.1f", 100 * mean, 100 * error) + " points";
      case SWITCHED -> Words.percent(mean, error);
      case DISTANCE -> Words.withError("%" + decimals, mean, error);
      case R2, OUTPUT -> Words.withError("%+" + decimals, mean, error);
    };
  }
}

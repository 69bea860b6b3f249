package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.files.SafeText;
import io.entrain.perturbation.PerturbationTimes;
import io.entrain.perturbation.ScreenResults;
import io.entrain.perturbation.ScreenResults.Cell;
import io.entrain.perturbation.TimeBins;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.Attachment;
import io.entrain.result.CsvTable;
import io.entrain.result.Document;
import io.entrain.result.Words;
import io.entrain.result.figure.ScreenFigure;
import io.entrain.training.metrics.DisplayNames;
import io.entrain.training.metrics.TestResults;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The result of a screen.
 *
 * @param neurons a row for each neuron of the network
 * @param recorded what is known of the trials that the network has learned
 */
record ScreenDocument(ScreenResults screen, AttributeTable neurons, Optional<RecordedTrials> recorded) {
  private static final int MAX_ROWS = 10;
  private static final int MAX_CONDITION_LENGTH = 60;

  /** The perturbations with their period. */
  String title() {
    return PerturbationTimes.title(change(), period());
  }

  private String change() {
    String text = screen.choice().change().text();
    int space = text.indexOf(' ');
    return text.substring(0, space) + " each of " + Words.shortened(text.substring(space + 1), MAX_CONDITION_LENGTH);
  }

  private String period() {
    return PerturbationTimes.period(screen.fromMs(), screen.toMs(), recorded);
  }

  /** The warning about the effects that are zero by construction; empty if there are none. */
  static Optional<Warning> zeroByConstruction(ScreenResults screen) {
    long isolated = screen.rows().stream().filter(row -> !row.reachesOthers()).count();
    String text = "%d effects are zero by construction, and were not tested: the network has no synapses that lead from the perturbed "
        + "neuron to the unit.%s This says nothing about the brain.";
    String rows = isolated == 0 ? "" : " Of the perturbed neurons, %d of %d reach no other unit.".formatted(isolated, screen.rows().size());
    return screen.unreached() == 0
        ? Optional.empty()
        : Optional.of(new Warning(Warning.Kind.ZERO_BY_CONSTRUCTION, text.formatted(screen.unreached(), rows)));
  }

  /** {@code learnedRecording}: whether the network is a model of a recorded brain. */
  Document document(boolean learnedRecording, List<Warning> warnings) {
    List<Cell> found = screen.found().toList();
    long tests = screen.tests();
    String answer = tests == 0
        ? "All effects on other units are zero by construction."
        : "Of %d effects of single neurons on other units, %d stand out from the noise, at a false discovery rate of %s."
            .formatted(tests, found.size(), Words.wholePercent(ScreenResults.FALSE_DISCOVERY_RATE));
    String subject = "%s, %s s after %s: %s, and their effects on %s".formatted(
        change(), period(), recorded.map(RecordedTrials::event).orElse("the stimulus"), Words.counted(screen.rows().size(), "neuron"),
        Words.counted(screen.units(), "unit"));
    Document document = Document.of(answer, subject, "PERTURBED", "AFFECTED", "RATE (Hz)", "CHANGE \u00b1 S.E. (Hz)");
    found.stream().sorted(Comparator.comparingDouble(cell -> -Math.abs(screen.changeHz(cell.row(), cell.unit()).mean()))).limit(MAX_ROWS)
        .forEach(
            cell -> document.findings().add(
                name(screen.rows().get(cell.row()).neuron()), name(cell.unit()),
                Words.format("%.2f", screen.rateHz(cell.row(), cell.unit())), EffectRows.hz(screen.changeHz(cell.row(), cell.unit()))));
    if (found.size() > MAX_ROWS) {
      document.findings().say("These are the " + MAX_ROWS + " largest of them.");
    }
    if (tests > 0 && learnedRecording) {
      document
          .note("These are effects in the network. No recorded trials have checked them, so even their signs may be wrong in the brain.");
    }
    Warning.notes(warnings).forEach(document::note);
    if (tests > 0) {
      addLimits(document);
    }
    document.figures().add(ScreenFigure.of(screen, title()));
    document.attachments().add(Attachment.table(screen.choice().fileName(), () -> table(found)));
    return document;
  }

  private void addLimits(Document document) {
    double[] errorsHz = IntStream.range(0, screen.rows().size()).boxed().flatMapToDouble(
        row -> IntStream.range(0, screen.units()).filter(unit -> !Double.isNaN(screen.qValues()[row][unit]))
            .mapToDouble(unit -> screen.changeHz(row, unit).error()))
        .filter(errorHz -> errorHz > 0).toArray();
    String noise = errorsHz.length == 0
        ? "no spike count of another unit has changed"
        : Words.format("the median standard error is %.2g Hz where spike counts have changed", Quantiles.of(errorsHz).median());
    document.note(
        "An effect that does not stand out may still be there. With %d pairs in each condition, %s; more trials find more."
            .formatted(screen.trials(), noise));
    int[] leftOut = screen.rows().stream().mapToInt(row -> IntStream.of(row.eventPairs()).sum()).filter(pairs -> pairs > 0).toArray();
    if (leftOut.length > 0) {
      document.note(
          "For %d of the perturbed neurons, up to %d of the %d pairs are left out, because they have a population event.".formatted(
              leftOut.length, IntStream.of(leftOut).max().orElseThrow(), screen.trials() * screen.rows().getFirst().eventPairs().length));
    }
    if (screen.measured() == TimeBins.Period.AFTER) {
      document.note("The perturbations end within the stimulus, so these are the mean changes after the stimulus.");
    }
  }

  /** A recorded unit has its label, and any other neuron its number from 1. */
  private String name(int neuron) {
    if (neuron >= neurons.rows()) {
      return "feed-forward neuron " + (neuron - neurons.rows() + 1);
    }
    String area = neurons.textOr(TestResults.AREA, neuron, "");
    String label = new DisplayNames(neurons).of(neuron, "");
    String name = neuron >= screen.units()
        ? "hidden neuron " + (neuron + 1)
        : label.isEmpty() ? "neuron " + (neuron + 1) : "unit " + SafeText.printable(label);
    return name + (area.isEmpty() ? "" : ", " + SafeText.printableWords(area));
  }

  /** A row for each found effect. Neurons count from 1. */
  private CsvTable table(List<Cell> found) {
    CsvTable table = new CsvTable("perturbed_neuron", "perturbed_id", "neuron", "id", "rate_hz", "change_hz", "change_sem_hz", "q_value");
    for (Cell cell : found) {
      int perturbed = screen.rows().get(cell.row()).neuron();
      table.add(
          perturbed + 1, id(perturbed), cell.unit() + 1, id(cell.unit()), screen.rateHz(cell.row(), cell.unit()),
          screen.changeHz(cell.row(), cell.unit()), screen.qValues()[cell.row()][cell.unit()]);
    }
    return table;
  }

  private String id(int neuron) {
    return neuron < neurons.rows() ? neurons.textOr(TestResults.ID, neuron, "") : "";
  }
}

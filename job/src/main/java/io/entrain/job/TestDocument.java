package io.entrain.job;

import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.result.Document;
import io.entrain.result.Table;
import io.entrain.result.Table.Tone;
import io.entrain.result.Words;
import io.entrain.training.metrics.CountCorrelations;
import io.entrain.training.metrics.ExplainedVariance;
import io.entrain.training.metrics.InputBalance;
import io.entrain.training.metrics.TestCorrelations;
import io.entrain.training.metrics.TestCorrelations.Summary;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.readout.Readout;
import io.entrain.training.readout.ReadoutScore;
import io.entrain.training.readout.ReadoutTrials;
import java.util.List;
import java.util.Optional;

/** The result of {@code test}. Its findings are means over the conditions without a stimulation. */
final class TestDocument {

  private TestDocument() {}

  static Document of(TestJob.Result result) {
    TestResults results = result.results().undisturbed();
    List<TestCorrelations> tasks = results.correlations();
    int loop = results.checkpointLoop();
    double meanHz = Vectors.mean(results.tasks(), TestResults.Task::meanRateHz);
    if (result.outputs().filter(outputs -> outputs.readout().isOfTask()).isPresent()) {
      return ofTask(result.outputs().get(), meanHz, result.warnings());
    } else if (result.signals() != TestJob.Signals.NONE) {
      String signals = result.signals() == TestJob.Signals.NEW ? "these signals" : "the signals of the training trials";
      Document simulated = Document.of(Words.format("With %s, the neurons fire at %.1f Hz on average.", signals, meanHz), "");
      addDecoder(result, simulated);
      Warning.notes(result.warnings()).forEach(simulated::note);
      return simulated;
    }
    Document document = Document.of(
        "%s, the mean currents follow their targets with r = %s.".formatted(
            loop == 0 ? "Before training" : "After " + Words.counted(loop, "loop"),
            Words.number("%.2f", Vectors.mean(tasks, task -> Summary.of(task.meanOfTrials()).mean()))),
        results.tasks().size() == result.results().tasks().size() ? "" : "means over the conditions without a stimulation");
    document.finding(
        "Single trials", "r = " + Words.number("%.2f", Vectors.mean(tasks, task -> Summary.of(task.singleTrials()).mean())), Tone.PLAIN,
        "mean over neurons and trials");
    if (results.trials() > 1) {
      document.finding(
          "Explained variance", Words.wholePercent(Vectors.mean(tasks, TestCorrelations::explainedShare)), Tone.PLAIN,
          "of the targets, in " + Words.counted(results.trials(), "trial") + " with frozen weights");
    }
    document.finding("Firing rate", Words.number("%.1f Hz", meanHz), Tone.PLAIN, "mean over neurons");
    addDecoder(result, document);
    Warning.notes(result.warnings()).forEach(document::note);
    for (int task = 0; task < result.results().correlations().size(); task++) {
      addCondition(result.results(), task, document);
    }
    return document;
  }

  private static Document ofTask(ReadoutTrials outputs, double meanHz, List<Warning> warnings) {
    String trials = "In " + Words.counted(outputs.trials().size(), "trial") + " with " + ReadoutRows.inputs(outputs.plan());
    Optional<ReadoutScore.Accuracy> accuracy =
        outputs.score().flatMap(score -> score.accuracies().stream().filter(each -> each.trials() > 0).findFirst());
    Optional<String> r2 =
        outputs.score().map(ReadoutScore::r2).filter(Double::isFinite).map(value -> Words.format("R\u00b2 = %.3f", value));
    String answer = accuracy.map(each -> Words.percent(each.share(), each.error()) + " of the choices are right")
        .or(() -> r2.map(text -> "the outputs follow the wanted ones with " + text))
        .orElse(Words.format("the neurons fire at %.1f Hz on average", meanHz));
    Document document = Document.of(trials + ", " + answer + ".", "");
    r2.ifPresent(text -> document.finding("Outputs", text, Tone.PLAIN, "in single trials, where they are asked"));
    if (outputs.readout().decisions() > 0 && !Double.isNaN(outputs.shares(0)[0])) {
      double[] shares = outputs.shares(0);
      for (int label = 0; label < shares.length; label++) {
        document.finding(
            "Choice " + SafeText.printableWords(outputs.readout().labels().get(label)), Words.percent(shares[label]), Tone.PLAIN,
            "of the trials that choose");
      }
    }
    document.finding("Firing rate", Words.number("%.1f Hz", meanHz), Tone.PLAIN, "mean over neurons");
    ReadoutRows.whyNoChoices(outputs.plan()).ifPresent(document::note);
    Warning.notes(warnings).forEach(document::note);
    return document;
  }

  /** The scores of a decoder stand beside those in held-out recorded trials. */
  private static void addDecoder(TestJob.Result result, Document document) {
    result.outputs().ifPresent(outputs -> outputs.score().ifPresent(score -> {
      Readout readout = outputs.readout();
      boolean chooses = readout.decisions() > 0;
      for (int row = 0; row < readout.heldOut().size(); row++) {
        double heldOut = readout.heldOut().get(row).score();
        document.finding(
            "Decoded " + SafeText.printableWords(readout.name()),
            chooses
                ? Words.wholePercent(score.accuracies().get(row).share(), score.accuracies().get(row).error()) + " right"
                : "R\u00b2 = " + Words.number("%.2f", score.r2()),
            Tone.PLAIN,
            (chooses ? Words.wholePercent(heldOut) : Words.number("%.2f", heldOut)) + " in held-out trials"
                + (chooses ? "," + ReadoutRows.when(readout, row, result.results().overview().recorded()) : ""));
      }
      readout.notes().forEach(document::note);
    }));
  }

  private static void addCondition(TestResults results, int task, Document document) {
    TestCorrelations correlations = results.correlations().get(task);
    Table lines = document.detail(
        Words.format(
            "condition %d: %s of the %s, mean firing rate %.2f Hz", task + 1, Words.counted(results.trials(), "trial"),
            Words.network(results.checkpointLoop()), results.tasks().get(task).meanRateHz()));
    lines.say("  correlation with the targets in single trials: " + text(correlations.singleTrials()));
    if (results.trials() > 1) {
      lines.say("  correlation of the mean over trials: " + text(correlations.meanOfTrials()));
    }
    results.areas()
        .forEach((area, neurons) -> lines.say("    in " + area + ": " + text(Vectors.select(correlations.meanOfTrials(), neurons))));
    correlations.explained().ifPresent(explained -> {
      lines.say("  explained variance of the targets: " + text(explained));
      results.areas().forEach((area, neurons) -> lines.say("    in " + area + ": " + text(explained.select(neurons))));
    });
    lines.say("  mean synaptic current: " + text(TestJob.balance(results, task, false)));
    InputBalance ofHidden = TestJob.balance(results, task, true);
    if (ofHidden.excitation().length > 0) {
      lines.say("    in the hidden neurons, which no other line includes: " + text(ofHidden));
    }
    correlations.heldOut().ifPresent(
        heldOut -> lines.say(
            Words.format(
                "  neurons without a target, correlation with their recorded rates: %s; with the rates of other neurons: %.3f",
                text(heldOut.own()), Summary.of(heldOut.others()).mean())));
    correlations.counts().ifPresent(counts -> lines.say("  correlation of spike counts: " + text(counts)));
  }

  /** Means over pairs of neurons. If all neurons have the same inputs, there is only one. */
  static String text(CountCorrelations counts) {
    return "mean " + Words.number("%.3f", counts.within()) + " between neurons with the same plastic inputs"
        + (Double.isNaN(counts.across()) ? "" : Words.format(", %.3f between others", counts.across()));
  }

  private static String text(InputBalance balance) {
    return Words
        .format("excitation %.3f, inhibition %.3f", Summary.of(balance.excitation()).mean(), Summary.of(balance.inhibition()).mean());
  }

  private static String text(double[] correlations) {
    Summary summary = Summary.of(correlations);
    return summary.neurons() == 0
        ? "none, because currents or targets are constant"
        : Words.format("mean %.3f, quartiles %s (%d neurons)", summary.mean(), quartiles(summary), summary.neurons());
  }

  private static String text(ExplainedVariance explained) {
    Summary neurons = Summary.of(explained.shares());
    return neurons.neurons() == 0
        ? "none, because the targets are constant"
        : Words.format("%.3f; quartiles over neurons %s", explained.share(), quartiles(neurons));
  }

  private static String quartiles(Summary summary) {
    return Words.format("%.3f, %.3f, %.3f", summary.lowerQuartile(), summary.median(), summary.upperQuartile());
  }
}

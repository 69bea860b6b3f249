package io.entrain.job;

import io.entrain.engine.linalg.Vectors;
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
import java.util.List;

/** The result of {@code test}. Its findings are means over the conditions. */
final class TestDocument {

  private TestDocument() {}

  static Document of(TestJob.Result result) {
    TestResults results = result.results();
    List<TestCorrelations> tasks = results.correlations();
    int loop = results.checkpointLoop();
    double meanHz = Vectors.mean(results.tasks(), TestResults.Task::meanRateHz);
    if (result.signals() != TestJob.Signals.NONE) {
      String signals = result.signals() == TestJob.Signals.NEW ? "these signals" : "the signals of the training trials";
      Document simulated = Document.of(Words.format("With %s, the neurons fire at %.1f Hz on average.", signals, meanHz), "");
      Warning.notes(result.warnings()).forEach(simulated::note);
      return simulated;
    }
    Document document = Document.of(
        "%s, the mean currents follow their targets with r = %s.".formatted(
            loop == 0 ? "Before training" : "After " + Words.counted(loop, "loop"),
            Words.number("%.2f", Vectors.mean(tasks, task -> Summary.of(task.meanOfTrials()).mean()))),
        "");
    document.finding(
        "Single trials", "r = " + Words.number("%.2f", Vectors.mean(tasks, task -> Summary.of(task.singleTrials()).mean())), Tone.PLAIN,
        "mean over neurons and trials");
    if (results.trials() > 1) {
      document.finding(
          "Explained variance", Words.wholePercent(Vectors.mean(tasks, TestCorrelations::explainedShare)), Tone.PLAIN,
          "of the targets, in " + Words.counted(results.trials(), "trial") + " with frozen weights");
    }
    document.finding("Firing rate", Words.number("%.1f Hz", meanHz), Tone.PLAIN, "mean over neurons");
    Warning.notes(result.warnings()).forEach(document::note);
    for (int task = 0; task < tasks.size(); task++) {
      addCondition(results, task, document);
    }
    return document;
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

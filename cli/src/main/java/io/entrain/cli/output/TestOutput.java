package io.entrain.cli.output;

import io.entrain.cli.output.BriefResult.Tone;
import io.entrain.job.TestJob;
import io.entrain.metrics.ExplainedVariance;
import io.entrain.metrics.InputBalance;
import io.entrain.metrics.RecordedUnits;
import io.entrain.metrics.TestCorrelations;
import io.entrain.metrics.TestResults;
import io.entrain.plot.DirectoryFigures;
import io.entrain.plot.Format;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Prints the results of a test, and one line for each trial if there is no progress bar. */
public final class TestOutput extends JobConsole {
  /** {@code figures}: their format; null: none are drawn. */
  public TestOutput(Screen screen, @Nullable Format figures) {
    super(screen, figures);
  }

  /** Prints the results and their files, and draws them unless {@code format} is null. */
  void printAll(TestJob.Result result, Path directory, @Nullable Format format) {
    print(result);
    printFiles(result.files());
    if (format != null) {
      draw(result.results(), directory, format);
    }
  }

  void draw(TestResults results, Path directory, Format format) {
    printFiles(during("drawing figures", () -> DirectoryFigures.drawTest(results, directory, format)));
  }

  public void print(TestJob.Result result) {
    endStep();
    TestResults results = result.results();
    for (int task = 0; task < results.tasks().size(); task++) {
      double rate = results.tasks().get(task).meanRateHz();
      String trials = results.trials() == 1 ? "1 trial" : results.trials() + " trials";
      String network = results.checkpointLoop() == 0 ? "untrained network" : "network of loop " + results.checkpointLoop();
      screen.line(String.format(Locale.ROOT, "task #%d: %s of the %s, mean firing rate %.2f Hz", task + 1, trials, network, rate));
      TestCorrelations correlations = results.correlations().get(task);
      screen.result(json(fields(results, task), result.warnings()));
      screen.detail("  correlation with the targets in single trials: " + text(correlations.singleTrials()));
      if (results.trials() > 1) {
        screen.line("  correlation of the mean over trials: " + text(correlations.meanOfTrials()));
      }
      results.areas().forEach((area, neurons) -> {
        double[] ofArea = Arrays.stream(neurons).mapToDouble(neuron -> correlations.meanOfTrials()[neuron]).toArray();
        screen.detail("    in " + area + ": " + text(ofArea));
      });
      correlations.explained().ifPresent(explained -> {
        screen.detail("  explained variance of the targets: " + text(explained));
        results.areas().forEach((area, neurons) -> screen.detail("    in " + area + ": " + text(explained.select(neurons))));
      });
      screen.detail("  mean synaptic current: " + text(balance(results, task, false)));
      InputBalance ofHidden = balance(results, task, true);
      if (ofHidden.excitation().length > 0) {
        screen.detail("    in the hidden neurons, which no other line includes: " + text(ofHidden));
      }
      correlations.heldOut().ifPresent(
          heldOut -> screen.line(
              String.format(
                  Locale.ROOT,
                  "  neurons without a target, correlation with their recorded rates: %s; with the rates of other neurons: %.3f",
                  text(heldOut.own()), TestCorrelations.Summary.of(heldOut.others()).mean())));
      correlations.counts().ifPresent(counts -> screen.detail("  correlation of spike counts: " + RunText.correlations(counts)));
    }
  }

  /** The brief result of a network with one task, which has learned generated targets. */
  public BriefResult brief(TestResults results) {
    TestCorrelations correlations = results.correlations().getFirst();
    BriefResult brief = new BriefResult(
        "After %s, the mean currents follow their targets with r = %s.".formatted(
            FitSummary.counted(results.checkpointLoop(), "loop"), RunText.number("%.2f", mean(correlations.meanOfTrials()))));
    brief.finding(
        "Single trials", "r = " + RunText.number("%.2f", mean(correlations.singleTrials())), Tone.PLAIN, "mean over neurons and trials");
    brief.finding(
        "Explained variance", FitBrief.percent(correlations.explainedShare(), Double.NaN), Tone.PLAIN,
        "of the targets, in " + results.trials() + " trials with frozen weights");
    brief.finding("Firing rate", RunText.number("%.1f Hz", results.tasks().getFirst().meanRateHz()), Tone.PLAIN, "mean over neurons");
    takeUnseen().forEach(warning -> brief.note(warning.message()));
    return brief;
  }

  /** The result of one task without a perturbation as JSON; most fields have the names of datasets in {@code test.h5}. */
  private static Map<String, Object> fields(TestResults results, int task) {
    TestCorrelations correlations = results.correlations().get(task);
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("task", task + 1);
    fields.put("trials", results.trials());
    fields.put("checkpoint_loop", results.checkpointLoop());
    fields.put("rate_hz", results.tasks().get(task).meanRateHz());
    fields.put("correlation_trial", TestCorrelations.Summary.of(correlations.singleTrials()));
    fields.put("correlation_mean", TestCorrelations.Summary.of(correlations.meanOfTrials()));
    fields.put("explained", correlations.explainedShare());
    fields.put("excitation", mean(balance(results, task, false).excitation()));
    fields.put("inhibition", mean(balance(results, task, false).inhibition()));
    return fields;
  }

  /** The currents onto the hidden neurons, or onto the others. */
  private static InputBalance balance(TestResults results, int task, boolean hidden) {
    InputBalance all = results.balances().get(task);
    RecordedUnits units = RecordedUnits.of(results.attributes(), all.excitation().length);
    return all.ofNeurons(IntStream.range(0, units.allNeurons()).filter(neuron -> units.isHidden(neuron) == hidden).toArray());
  }

  private static double mean(double[] ofNeurons) {
    return TestCorrelations.Summary.of(ofNeurons).mean();
  }

  private static String text(InputBalance balance) {
    return String.format(Locale.ROOT, "excitation %.3f, inhibition %.3f", mean(balance.excitation()), mean(balance.inhibition()));
  }

  private static String text(double[] correlations) {
    TestCorrelations.Summary summary = TestCorrelations.Summary.of(correlations);
    return summary.neurons() == 0
        ? "none, because currents or targets are constant"
        : String.format(
            Locale.ROOT, "mean %.3f, quartiles %.3f, %.3f, %.3f (%d neurons)", summary.mean(), summary.lowerQuartile(), summary.median(),
            summary.upperQuartile(), summary.neurons());
  }

  private static String text(ExplainedVariance explained) {
    TestCorrelations.Summary neurons = TestCorrelations.Summary.of(explained.shares());
    return neurons.neurons() == 0
        ? "none, because the targets are constant"
        : String.format(
            Locale.ROOT, "%.3f; quartiles over neurons %.3f, %.3f, %.3f", explained.share(), neurons.lowerQuartile(), neurons.median(),
            neurons.upperQuartile());
  }

  @Override
  public void trialCompleted(int trial, int task, double seconds) {
    if (!screen.interactive()) {
      screen.line(String.format(Locale.ROOT, "trial #%d, task #%d: %.2f sec", trial + 1, task + 1, seconds));
    }
  }
}

package io.entrain.cli.output;

import io.entrain.cli.plot.DirectoryFigures;
import io.entrain.cli.plot.Format;
import io.entrain.job.TestJob;
import io.entrain.result.Document;
import io.entrain.training.metrics.TestCorrelations;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.readout.ReadoutTrials;
import java.nio.file.Path;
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
    holdWarnings();
  }

  /** Prints the results and their files, and draws them unless {@code format} is null. */
  void printAll(TestJob.Result result, Path directory, @Nullable Format format) {
    TestResults results = result.results();
    Document document = result.document();
    show(document, directory, Map.of());
    printJson(IntStream.range(0, results.tasks().size()).mapToObj(task -> fields(result, task)).toList(), result.warnings(), document);
    printFiles(result.files());
    if (format != null) {
      printFiles(during("drawing figures", () -> DirectoryFigures.drawTest(results, directory, format)));
    }
  }

  /** The result of one condition as JSON; most fields have the names of datasets in {@code test.h5}. */
  private static Map<String, Object> fields(TestJob.Result result, int task) {
    TestResults results = result.results();
    TestCorrelations correlations = results.correlations().get(task);
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("task", task + 1);
    fields.put("trials", results.trials());
    fields.put("checkpoint_loop", results.checkpointLoop());
    fields.put("rate_hz", results.tasks().get(task).meanRateHz());
    if (result.signals() == TestJob.Signals.NONE) {
      fields.put("correlation_trial", TestCorrelations.Summary.of(correlations.singleTrials()));
      fields.put("correlation_mean", TestCorrelations.Summary.of(correlations.meanOfTrials()));
      fields.put("explained", correlations.explainedShare());
    }
    result.outputs().flatMap(ReadoutTrials::score).ifPresent(score -> fields.put("readout", score));
    fields.put("excitation", mean(TestJob.balance(results, task, false).excitation()));
    fields.put("inhibition", mean(TestJob.balance(results, task, false).inhibition()));
    return fields;
  }

  private static double mean(double[] ofNeurons) {
    return TestCorrelations.Summary.of(ofNeurons).mean();
  }

  @Override
  public void trialCompleted(int trial, int task, double seconds) {
    if (!screen.interactive()) {
      screen.line(String.format(Locale.ROOT, "trial %d, condition %d: %.2f sec", trial + 1, task + 1, seconds));
    }
  }
}

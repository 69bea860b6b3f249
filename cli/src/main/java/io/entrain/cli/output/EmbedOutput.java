package io.entrain.cli.output;

import io.entrain.cli.plot.Format;
import io.entrain.job.AnalyseJob;
import io.entrain.job.CompareJob;
import io.entrain.job.EmbedJob;
import io.entrain.job.JobEvent;
import java.nio.file.Path;
import java.util.Map;

/** Shows the steps and the result of {@code embed}. */
final class EmbedOutput extends TrainOutput {
  private static final String LOG = "embed.log";

  private final Path directory;

  /** {@code command}: what the user has typed, which also continues an interrupted embedding. */
  EmbedOutput(Screen screen, String command, Path directory, Format format) {
    super(screen, command, format);
    this.directory = directory;
    holdWarnings();
  }

  @Override
  public void report(JobEvent event) {
    switch (event) {
      case CompareJob.Result compared -> draw(compared.document().files(), compared.folder());
      case AnalyseJob.Network analysed -> drawAnalysis(analysed.document(), directory);
      default -> super.report(event);
    }
  }

  void printAll(EmbedJob.Result result) {
    EmbedJob.Evaluation evaluation = result.evaluation();
    screen.logTo(directory.resolve(LOG));
    if (evaluation != null) {
      show(evaluation.text(), directory, Map.of("Files", directory));
      screen.result(json(evaluation, result.warnings()));
    }
  }
}

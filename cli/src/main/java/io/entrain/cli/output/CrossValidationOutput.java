package io.entrain.cli.output;

import io.entrain.comparison.FoldScore;
import io.entrain.job.JobEvent;
import io.entrain.job.fit.CrossValidationJob;
import io.entrain.result.Document;
import java.nio.file.Path;
import java.util.Map;

/** Shows the course and the result of {@code cross-validate}. */
public final class CrossValidationOutput extends JobConsole {
  /** The log that has all lines if the result is brief. */
  private static final String LOG = "cross-validate.log";

  private final Path directory;

  CrossValidationOutput(Screen screen, Path directory) {
    super(screen);
    this.directory = directory;
    holdWarnings();
  }

  /** Prints the scores, or what continues the cross-validation if it was stopped. */
  void printAll(CrossValidationJob.Result result, String command) {
    screen.result(result);
    screen.logTo(directory.resolve(LOG));
    print(result);
    if (!result.complete()) {
      screen.lineInEveryForm("stopped with " + result.fits().size() + " complete fits; to continue: " + command);
    }
  }

  @Override
  public void report(JobEvent event) {
    switch (event) {
      case CrossValidationJob.Started started -> screen.text("Recording: " + started.description());
      case CrossValidationJob.FitEnded(FoldScore score) -> {
        screen.logTo(directory.resolve(LOG));
        screen.line("Fitted " + score.directory());
      }
      default -> super.report(event);
    }
  }

  /** Prints the scores, if all fits are complete. */
  void print(CrossValidationJob.Result result) {
    Document document = result.document();
    if (document != null) {
      screen.line("");
      show(document, directory, Map.of("Table", result.files().getFirst()));
    }
  }
}

package io.entrain.request;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes all results of a data directory, or of a cross-validation, as one HTML page. */
@Command(
    name = "report",
    description = {
      "Write the results to one HTML file.",
      "It shows held-out scores and responses, perturbations with their verdicts, parameters, and a paragraph for a methods section. "
          + "Of a cross-validation, it shows where the folds disagree. Browsers open it offline."
    },
    footer = {"  entrain report my-data", "  entrain report new-data --compare-with old-data -o comparison.html"})
public final class ReportRequest extends Request {
  @Parameters(paramLabel = "DIR", description = "Data directory, or directory of a cross-validation.")
  public Path directory;

  @Option(names = "-o", paramLabel = "FILE", description = "File to write (default: report.html in DIR).")
  public @Nullable Path file;

  @Option(
      names = "--compare-with",
      paramLabel = "DIR",
      description = "Another data directory: show which parameters differ, and its learning curve.")
  public @Nullable Path compareWith;

  /** The report of a directory alone, in its usual file. */
  public static ReportRequest of(Path directory) {
    ReportRequest request = new ReportRequest();
    request.directory = directory;
    return request;
  }
}

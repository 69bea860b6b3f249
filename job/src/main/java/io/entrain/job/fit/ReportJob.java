package io.entrain.job.fit;

import io.entrain.config.ConfigException;
import io.entrain.job.JobContext;
import io.entrain.job.Reporter;
import io.entrain.request.ReportRequest;
import io.entrain.result.provenance.Release;
import io.entrain.result.report.ReportData;
import io.entrain.result.report.ReportPage;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** Writes all results of a data directory, or of a cross-validation, as one HTML page. */
public final class ReportJob {
  /** The page that was written. */
  public record Result(Path file) {}

  private ReportJob() {}

  public static Result run(ReportRequest request, JobContext context) {
    return context.run(reporter -> run(request, reporter));
  }

  /** Writes the report of a directory again if it has one. */
  public static Optional<Result> renew(Path directory, JobContext context) {
    return ReportPage.isIn(directory) ? Optional.of(run(ReportRequest.of(directory), context)) : Optional.empty();
  }

  private static Result run(ReportRequest request, Reporter reporter) {
    reporter.advanced("writing the report", 0, 1);
    Path file = Objects.requireNonNullElse(request.file, request.directory.resolve(ReportPage.NAME));
    reporter.outputs().advising("name another file for the report").require(file, ResultFiles.REPORT);
    reporter.holdResultsIn(request.directory);
    if (!(DirectoryIdentity.of(request.directory) instanceof DirectoryIdentity.Study)) {
      ReportPage.write(request.directory, request.compareWith, file, Release.title());
    } else if (request.compareWith == null) {
      ReportPage.write(FoldStatus.page(request.directory, new ReportData(Release.title())), file);
    } else {
      throw new ConfigException(
          request.directory + ": is a cross-validation, and cannot be compared with a network; name one of its fits");
    }
    return new Result(file);
  }
}

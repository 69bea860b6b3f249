package io.entrain.job;

import io.entrain.provenance.StoredResult;
import io.entrain.provenance.StoredResults;
import java.nio.file.Path;
import java.util.List;

/** Lists the results in a data directory, and says whether each describes the current network. Writes no files. */
public final class ResultsJob {
  /** The data directory. */
  public record Request(Path directory) {}

  /** The results that it has. */
  public record Result(List<StoredResult> results) {}

  private ResultsJob() {}

  public static Result run(Request request, JobContext context) {
    return context.run(_ -> new Result(StoredResults.in(request.directory()).all()));
  }
}

package io.entrain.job.fit;

import io.entrain.files.Directories;
import io.entrain.files.SafeText;
import io.entrain.job.JobContext;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.provenance.StoredResult;
import io.entrain.provenance.StoredResults;
import io.entrain.table.FoldTables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lists the results in a data directory, and says whether each describes the current network. Writes no files. */
public final class ResultsJob {
  /** The data directory. */
  public record Request(Path directory) {}

  /** The results that it has. */
  public record Result(List<StoredResult> results) {}

  private ResultsJob() {}

  public static Result run(Request request, JobContext context) {
    Path directory = request.directory();
    return context.run(
        _ -> new Result(
            DirectoryIdentity.of(directory) instanceof DirectoryIdentity.Study ? ofFolds(directory) : StoredResults.in(directory).all()));
  }

  private static List<StoredResult> ofFolds(Path directory) {
    Path folder = directory.resolve(PerturbationResultsFile.FOLDER);
    Stream<Path> effects = Directories.names(folder).stream().filter(name -> name.endsWith(FoldTables.EFFECTS_SUFFIX)).map(folder::resolve);
    String word = SafeText.shellWord(directory);
    return Stream.concat(
        Stream.of(directory.resolve(FoldTables.SCORES)).filter(Files::exists)
            .map(file -> StoredResults.ofFits(directory, file, "'entrain cross-validate " + word + " RECORDING'")),
        effects.map(file -> StoredResults.ofFits(directory, file, "'entrain perturb " + word + "' with the same options"))).toList();
  }
}

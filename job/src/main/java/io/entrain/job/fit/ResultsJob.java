package io.entrain.job.fit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeCsv;
import io.entrain.config.upgrade.EarlierResults;
import io.entrain.config.upgrade.EarlierVerdicts;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.SafeText;
import io.entrain.hdf5.Hdf5File;
import io.entrain.job.JobContext;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.request.ResultsRequest;
import io.entrain.result.provenance.StoredResult;
import io.entrain.result.provenance.StoredResults;
import io.entrain.result.table.FoldTables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the results in a data directory, and says whether each describes the current network. Writes no files. */
public final class ResultsJob {
  private static final String HDF5 = ".h5";

  /** The results that it has. */
  public record Result(List<ListedResult> results) {}

  private ResultsJob() {}

  public static Result run(ResultsRequest request, JobContext context) {
    Path directory = request.directory;
    return context.run(_ -> {
      Stream<StoredResult> results =
          DirectoryIdentity.of(directory) instanceof DirectoryIdentity.Study ? ofFolds(directory).stream() : ofNetwork(directory);
      return new Result(results.map(each -> new ListedResult(each, upgraded(directory, each.file()).orElse(null))).toList());
    });
  }

  private static Stream<StoredResult> ofNetwork(Path directory) {
    StoredResults stored = StoredResults.in(directory);
    Path folder = directory.resolve(PerturbationResultsFile.FOLDER);
    Stream<Path> withoutVerdicts = Directories.names(folder).stream().sorted()
        .filter(name -> name.endsWith(HDF5) && !Files.exists(folder.resolve(stem(name) + PerturbationResultsFile.VERDICTS_SUFFIX)))
        .map(folder::resolve).filter(ResultsJob::mayLackVerdicts);
    return Stream.concat(stored.all().stream(), withoutVerdicts.map(stored::perturbation));
  }

  private static boolean mayLackVerdicts(Path perturbation) {
    try (Hdf5File file = Hdf5File.open(perturbation)) {
      return file.exists("change_hz") && EarlierVerdicts.mayBeMissing(file::exists);
    } catch (DataFileException _) {
      return false; // it is no result of Entrain
    }
  }

  private static String stem(String perturbation) {
    return perturbation.replaceFirst("(" + PerturbationResultsFile.VERDICTS_SUFFIX + "|\\" + HDF5 + ")$", "");
  }

  private static Optional<ObjectNode> upgraded(Path directory, Path result) {
    if (result.equals(Path.of(FoldTables.SCORES))) {
      return EarlierResults.studySummary(directory);
    }
    String stem = stem(result.toString());
    if (stem.equals(result.toString()) || !result.startsWith(PerturbationResultsFile.FOLDER)) {
      return Optional.empty();
    }
    Path review = directory.resolve(stem + ".json");
    return Files.exists(review)
        ? EarlierVerdicts.review(review)
        : Optional.of(
            EarlierVerdicts.review(
                rows(directory.resolve(stem + PerturbationResultsFile.VERDICTS_SUFFIX)), rows(directory.resolve(stem + "-sessions.csv"))));
  }

  private static List<Map<String, String>> rows(Path table) {
    return Files.exists(table) ? AttributeCsv.read(table).cellsByRow() : List.of();
  }

  private static List<StoredResult> ofFolds(Path directory) {
    Stream<Path> effects = FoldTables.effectFiles(directory).stream();
    String word = SafeText.shellWord(directory);
    return Stream.concat(
        Stream.of(directory.resolve(FoldTables.SCORES)).filter(Files::exists)
            .map(file -> StoredResults.ofFits(directory, file, "'entrain cross-validate " + word + " RECORDING'")),
        effects.map(file -> StoredResults.ofFits(directory, file, "'entrain perturb " + word + "' with the same options"))).toList();
  }
}

package io.entrain.job.variant;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.result.provenance.NetworkReleases;
import io.entrain.training.experiment.ExperimentDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tables of a sweep: {@value #FILE}, with a row for each network in the folder, also for those of earlier sweeps, and {@value #SUMMARY},
 * with a row for each kind of network of this sweep.
 */
public final class SweepTable {
  private static final String FILE = "sweep.csv";
  private static final String SUMMARY = "sweep-summary.csv";

  private static final String NETWORK = "network";
  private static final String RELEASE = "release";
  private static final List<String> RESULTS = List.of("state", "loops", "trials", "rate_hz", "correlation", "explained", "reason");

  private SweepTable() {}

  /** Writes both tables. Results take the place of earlier rows of the same networks. Returns the files. */
  public static List<Path> write(SweepFolder folder, List<NetworkResult> results) {
    Path file = folder.path().resolve(FILE);
    AttributeTable now = of(results);
    AttributeTable all = Files.exists(file) ? joined(others(folder.path(), AttributeCsv.read(file), results), now) : now;
    AttributeCsv.write(file, all.with(RELEASE, releases(folder.path(), all)));
    Path summary = folder.path().resolve(SUMMARY);
    AttributeCsv.write(summary, summary(KindSummary.of(results)));
    return List.of(file, summary);
  }

  private static String[] releases(Path folder, AttributeTable table) {
    return IntStream.range(0, table.rows())
        .mapToObj(
            row -> table.textOr("state", row, "").equals("complete") ? NetworkReleases.of(folder.resolve(table.text(NETWORK, row))) : "")
        .toArray(String[]::new);
  }

  static AttributeTable summary(List<KindSummary> kinds) {
    Function<Function<KindSummary, String>, String[]> texts = cell -> kinds.stream().map(cell).toArray(String[]::new);
    Function<ToDoubleFunction<KindSummary>, double[]> numbers = value -> kinds.stream().mapToDouble(value).toArray();
    return AttributeTable.ofRows(kinds.size())
        .with("settings", texts.apply(KindSummary::settings))
        .with("networks", numbers.apply(KindSummary::networks))
        .with("complete", numbers.apply(KindSummary::complete))
        .with("explained_mean", numbers.apply(KindSummary::mean))
        .with("explained_deviation", numbers.apply(KindSummary::deviation))
        .with("explained_best", numbers.apply(kind -> kind.best().map(NetworkResult::explained).orElse(Double.NaN)))
        .with("best", texts.apply(kind -> kind.best().map(NetworkResult::name).orElse("")));
  }

  /**
   * A row for each result. A parameter has a column if it was swept; its cell is empty if the network has the value of the data directory.
   */
  static AttributeTable of(List<NetworkResult> results) {
    AttributeTable table = column(AttributeTable.ofRows(results.size()), NETWORK, results, NetworkResult::name);
    for (Setting swept : results.getFirst().combination().settings()) {
      table = column(
          table, swept.key(), results,
          result -> result.combination().settings().stream().filter(setting -> setting.key().equals(swept.key())).findFirst()
              .map(Setting::value).orElse(""));
    }
    table = column(table, "state", results, result -> result.state().name().toLowerCase(Locale.ROOT));
    table = table.with("loops", results.stream().mapToDouble(NetworkResult::loops).toArray());
    table = table.with("trials", results.stream().mapToDouble(NetworkResult::trials).toArray());
    table = table.with("rate_hz", results.stream().mapToDouble(NetworkResult::rateHz).toArray());
    table = table.with("correlation", results.stream().mapToDouble(NetworkResult::correlation).toArray());
    table = table.with("explained", results.stream().mapToDouble(NetworkResult::explained).toArray());
    return column(table, "reason", results, NetworkResult::reason);
  }

  private static AttributeTable column(
      AttributeTable table, String name, List<NetworkResult> results, Function<NetworkResult, String> cell) {
    return table.with(name, results.stream().map(cell).toArray(String[]::new));
  }

  /** The rows of other networks that still exist, and have the method of these results. */
  private static AttributeTable others(Path folder, AttributeTable earlier, List<NetworkResult> results) {
    Set<Path> own = results.stream().map(NetworkResult::directory).collect(Collectors.toSet());
    Optional<Path> example = own.stream().filter(ExperimentDirectory::isInitialised).findAny();
    return earlier.select(Indices.where(earlier.rows(), row -> {
      Path network = folder.resolve(earlier.text(NETWORK, row));
      return !own.contains(network) && Files.exists(network.resolve(ConfigLoader.FILE_NAME))
          && (!ExperimentDirectory.isInitialised(network)
              || NetworkReleases.haveOneMethod(Stream.concat(Stream.of(network), example.stream()).toList()));
    }));
  }

  private static AttributeTable joined(AttributeTable first, AttributeTable second) {
    Set<String> swept = new TreeSet<>();
    Stream.of(first, second).map(AttributeTable::columns).forEach(swept::addAll);
    swept.removeAll(RESULTS);
    swept.removeAll(List.of(NETWORK, Setting.SEED, RELEASE));
    List<String> columns = new ArrayList<>(List.of(NETWORK));
    columns.addAll(swept);
    columns.add(Setting.SEED);
    columns.addAll(RESULTS);
    AttributeTable all = AttributeTable.ofRows(first.rows() + second.rows());
    for (String column : columns) {
      all = all.with(column, Stream.of(first, second).flatMap(table -> cells(table, column)).toArray(String[]::new));
    }
    return all;
  }

  private static Stream<String> cells(AttributeTable table, String column) {
    return IntStream.range(0, table.rows()).mapToObj(row -> table.textOr(column, row, ""));
  }
}

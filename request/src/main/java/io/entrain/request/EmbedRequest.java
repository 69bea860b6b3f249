package io.entrain.request;

import io.entrain.config.ConfigException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Trains some neurons of a balanced network on recorded rates, and measures how their activity spreads. */
@Command(
    name = "embed",
    description = {
      "Embed recorded neurons in a balanced network, and see their activity spread.",
      "Chooses the network, trains the neurons that stand for the recorded ones, scores them, and compares them with the untrained ones.",
      "If it is interrupted, run the command again to continue."
    },
    exitCodeList = {Request.INTERRUPTED_HELP, Request.ENDED_EARLY_HELP},
    footer = {
      "  entrain embed my-data session.h5",
      "  entrain embed my-data left.jld right.jld --rows 0:99 --bin 20ms",
      "  entrain embed my-data session.h5 --static-wiring synapses.csv --set cell_model=glif3"
    })
public final class EmbedRequest extends Submittable {
  /** The errors of the learned rates fall with the time for which each condition is trained, so short trials need more loops. */
  public static final int TRAINED_SECONDS = 150;
  private static final int DEFAULT_TRIALS = 30;

  @Parameters(
      index = "1..*", arity = "1..*", paramLabel = "RATES",
      description = "A file that 'entrain convert' wrote, or firing rates (Hz): one file per condition, or one with a condition axis.")
  public List<String> rates = List.of();

  @Section(Section.MAIN)
  @Option(
      names = "--bin", paramLabel = "T", converter = OptionConverters.Seconds.class,
      description = "Time between two rows of files of rates, such as 20ms.")
  public @Nullable Double binS;

  @Section(Section.MAIN)
  @Option(
      names = "--fold", paramLabel = "K", converter = OptionConverters.NotNegative.class,
      description = "Hold out the trials of fold K, and score the network on them (default: 1 if there are folds; 0: train on all).")
  public @Nullable Integer fold;

  @Section(Section.MAIN)
  @Option(names = "--seed", paramLabel = "N", description = "Seed of all random numbers (default: a new one).")
  public @Nullable Long seed;

  @Section(Section.MAIN)
  @Option(names = "--set", paramLabel = "KEY=VALUE", description = SET_HELP)
  public List<String> set = List.of();

  @Option(
      names = {"-n", "--nloops"}, paramLabel = "N", converter = OptionConverters.Positive.class,
      description = "Number of training loops (default: as many as train each condition for " + TRAINED_SECONDS + " s).")
  public @Nullable Integer loops;

  @Option(
      names = "--ntrials", paramLabel = "N", converter = OptionConverters.Positive.class,
      description = "Number of simulated trials of each condition; an even number (default: ${DEFAULT-VALUE}).")
  public int trials = DEFAULT_TRIALS;

  @Option(names = "--format", paramLabel = "F", description = FORMAT_HELP)
  public String format = DEFAULT_FORMAT;

  @Section("Neurons and synapses")
  @Option(
      names = "--static-wiring", paramLabel = "FILE",
      description = "Static synapses, as for 'entrain init', in place of those that are drawn. They give the size of the network.")
  public @Nullable Path staticWiring;

  @Option(names = "--static-wiring-columns", paramLabel = "NAMES", description = InitSources.STATIC_COLUMNS_HELP)
  public List<String> staticWiringColumns = List.of();

  @Option(names = "--static-wiring-axes", paramLabel = "AXES", description = InitSources.STATIC_AXES_HELP)
  public @Nullable String staticWiringAxes;

  @Option(names = "--connect", paramLabel = "EXPR", description = "Draw only these plastic synapses, as for 'entrain init'.")
  public @Nullable String connect;

  @Section("How files of rates are read")
  @Option(names = "--dataset", paramLabel = "NAME", description = InitSources.DATASET_HELP)
  public @Nullable String dataset;

  @Option(names = "--time-axis", paramLabel = "AXIS", description = InitSources.TIME_AXIS_HELP)
  public @Nullable String timeAxis;

  @Option(names = "--rows", paramLabel = "A:B", description = InitSources.ROWS_HELP)
  public @Nullable String rows;

  /** The initialisation with which the embedding begins. It holds out no fold unless one is named. */
  public InitRequest initialisation() {
    InitSources sources = new InitSources();
    sources.embed = true;
    sources.rates = rates;
    sources.fold = fold == null || fold == 0 ? null : fold;
    sources.staticWiring = staticWiring;
    sources.staticWiringColumns = staticWiringColumns;
    sources.staticWiringAxes = staticWiringAxes;
    sources.connect = connect;
    sources.dataset = dataset;
    sources.timeAxis = timeAxis;
    sources.rows = rows;
    InitRequest request = InitRequest.of(directory, sources);
    request.binS = binS;
    request.set = Stream.concat(set.stream(), Stream.ofNullable(seed).map(value -> "seed = " + value)).toList();
    return request;
  }

  @Override
  void renameFiles(UnaryOperator<Path> rename) {
    InitSources renamed = initialisation().sources.withFiles(Path.of(""), rename);
    rates = renamed.rates;
    staticWiring = renamed.staticWiring;
  }

  @Override
  public String figureFormat() {
    return format;
  }

  @Override
  void checkTogether() {
    if (rates.isEmpty()) {
      throw new ConfigException("rates: is missing");
    }
    AnalyseRequest.requireEven(trials);
  }
}

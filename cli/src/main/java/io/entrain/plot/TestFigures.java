package io.entrain.plot;

import io.entrain.comparison.ComparedRates;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.metrics.SmoothedRates;
import io.entrain.metrics.TestResults;
import io.entrain.parallel.Parallel;
import io.entrain.table.CsvTable;
import io.entrain.table.ScoreTables;
import io.entrain.table.TrialTables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The figures of a test: synaptic currents and peri-stimulus time histograms with their targets, and spikes. */
public final class TestFigures {
  /** Name of the peri-stimulus time histograms, the only figures here that show the held-out trials of a comparison. */
  static final String PSTH = "psth";

  private static final int MAX_RANGES = 40;

  private TestFigures() {}

  /**
   * Draws the figures of a test and writes their data to CSV files: for each task K (from 1) {@code test-syninput-taskK}, {@code
   * test-psth-taskK}, {@code test-raster-taskK} and, if several areas are known, {@code test-sources-taskK}; for the whole network {@code
   * test-population}, {@code test-weights} and {@code test-fit}. The correlations of all neurons are summarised in {@code
   * test-correlation.csv}, the explained variance of their targets in {@code test-explained.csv}; {@code test-neurons.csv} has both for
   * each neuron, with its excitation and inhibition. Existing files are replaced.
   *
   * @param neurons 0-based neurons to draw, in this order; null: those that the test has chosen. The CSV files then have all tested neurons
   * @return all files that were written
   * @throws ConfigException if a neuron was not tested
   * @throws FigureException if this machine cannot draw
   * @throws DataFileException if a file cannot be written
   */
  public static List<Path> write(TestResults results, Path directory, Format format, int @Nullable [] neurons) {
    return write(results, directory, format, neurons, _ -> true);
  }

  /** The same for the figures whose names, such as {@link #PSTH}, are chosen. They are drawn in parallel. */
  static List<Path> write(TestResults results, Path directory, Format format, int @Nullable [] neurons, Predicate<String> chosen) {
    int[] positions = positions(results, neurons);
    int[] shown = results.overview().shown();
    int[] drawn = neurons == null && shown.length > 0 ? SmoothedRates.bestFirst(results, positions(results, shown)) : positions;
    ComparedRates heldOut = chosen.test(PSTH) ? ComparedRates.heldOut(directory, results).orElse(null) : null;
    List<Drawing> drawings = new ArrayList<>();
    IntStream.range(0, results.tasks().size()).forEach(task -> {
      String suffix = "-task" + (task + 1);
      drawings.add(
          new Drawing(
              "syninput", suffix, () -> SynapticInputFigure.of(results, task, drawn),
              () -> TrialTables.currents(results, task, positions)));
      drawings.add(
          new Drawing(PSTH, suffix, () -> PsthFigure.of(results, heldOut, task, drawn), () -> TrialTables.psth(results, task, positions)));
      drawings.add(
          new Drawing("raster", suffix, () -> RasterFigure.of(results, task, drawn), () -> TrialTables.spikes(results, task, positions)));
      if (!results.tasks().get(task).sources().isEmpty()) {
        drawings.add(
            new Drawing(
                "sources", suffix, () -> SourceCurrentsFigure.of(results, task, drawn),
                () -> TrialTables.sources(results, task, positions)));
      }
    });
    results.overview().rates().ifPresent(
        rates -> drawings
            .add(new Drawing("population", "", () -> PopulationFigure.of(results, rates), () -> TrialTables.population(results, rates))));
    results.overview().weights().filter(weights -> weights.groups().size() > 1).ifPresent(
        weights -> drawings
            .add(new Drawing("weights", "", () -> WeightsFigure.of(weights, results.recordedRates()), () -> TrialTables.weights(weights))));
    List<Drawing> wanted = drawings.stream().filter(drawing -> chosen.test(drawing.name)).toList();
    List<Path> files = new ArrayList<>();
    Parallel.map(wanted, drawing -> drawing.write(directory, format).toList()).forEach(files::addAll);
    if (!results.correlations().isEmpty() && chosen.test("fit")) {
      files.addAll(FitFigure.of(results).write(directory.resolve("test-fit"), format));
      files.addAll(ScoreTables.write(results, directory));
    }
    return files;
  }

  /** A figure with the table of its data. */
  private record Drawing(String name, String suffix, Supplier<Figure> figure, Supplier<CsvTable> table) {
    Stream<Path> write(Path directory, Format format) {
      String base = "test-" + name + suffix;
      List<Path> pages = figure.get().write(directory.resolve(base), format);
      return Stream.concat(pages.stream(), Stream.of(table.get().write(directory.resolve(base + ".csv"))));
    }
  }

  /**
   * Positions of 0-based neurons in {@link TestResults#neurons}, in the given order; null: of all tested neurons.
   *
   * @throws ConfigException if a neuron was not tested; the message counts neurons from 1
   */
  static int[] positions(TestResults results, int @Nullable [] neurons) {
    if (neurons == null) {
      return IntStream.range(0, results.neurons().length).toArray();
    }
    if (neurons.length == 0) {
      throw new ConfigException("neurons: at least one must be named; tested were " + oneBased(results.neurons()));
    }
    int[] missing = Arrays.stream(neurons).filter(neuron -> position(results, neuron) < 0).toArray();
    if (missing.length > 0) {
      throw new ConfigException(
          "neurons = " + oneBased(missing) + ": not among the tested neurons, which are " + oneBased(results.neurons()));
    }
    return Arrays.stream(neurons).map(neuron -> position(results, neuron)).toArray();
  }

  private static int position(TestResults results, int neuron) {
    return IntStream.range(0, results.neurons().length).filter(i -> results.neurons()[i] == neuron).findFirst().orElse(-1);
  }

  /** Formats neurons as on the command line, with ranges as first:last. */
  private static String oneBased(int[] neurons) {
    int[] sorted = Arrays.stream(neurons).sorted().distinct().toArray();
    int[] starts = IntStream.range(0, sorted.length).filter(i -> i == 0 || sorted[i] != sorted[i - 1] + 1).toArray();
    return SafeText.list(
        IntStream.range(0, starts.length).boxed().toList(), MAX_RANGES,
        run -> run(sorted[starts[run]] + 1, sorted[(run + 1 < starts.length ? starts[run + 1] : sorted.length) - 1] + 1));
  }

  private static String run(int first, int last) {
    return first == last ? Integer.toString(first) : first + ":" + last;
  }
}

package io.entrain.result.figure;

import io.entrain.attributes.Indices;
import io.entrain.comparison.ComparedRates;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.result.Attachment;
import io.entrain.result.CsvTable;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.table.ScoreTables;
import io.entrain.result.table.TrialTables;
import io.entrain.training.metrics.SmoothedRates;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.readout.OutputExamples;
import io.entrain.training.readout.OutputsFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The figures of a test, each with the table of its data. */
public final class TestFigures {

  private static final int MAX_RANGES = 40;
  private static final int TYPICAL_NEURONS = 4;
  private static final int MAX_TYPICAL_CONDITIONS = 3;
  private static final double TYPICAL_ROW_PT = 85;

  private final TestResults results;
  private final int[] listed;
  private final int[] drawn;

  /**
   * Chooses the neurons.
   *
   * @param neurons those to draw, from 0 and in this order; null: those that the test has chosen, while the tables have all tested ones
   * @throws ConfigException if a neuron was not tested
   */
  public TestFigures(TestResults results, int @Nullable [] neurons) {
    this.results = results;
    listed = positions(results, neurons);
    int[] shown = results.overview().shown();
    drawn = neurons == null && shown.length > 0 ? SmoothedRates.bestFirst(results, positions(results, shown)) : listed;
  }

  /** All files of the test in a data directory. */
  public List<Attachment> all(Path directory) {
    boolean means = !results.scored().haveSignals();
    Optional<OutputExamples> outputs = OutputsFile.examples(directory);
    boolean ofTask = outputs.filter(OutputExamples::ofTask).isPresent();
    List<Attachment> files = new ArrayList<>();
    for (int index = 0; index < results.tasks().size(); index++) {
      int task = index;
      NeuronFigures of = new NeuronFigures(results, null, task);
      if (means) {
        String title = "Target and " + of.currentName();
        files.addAll(pair("syninput", title, of, of::current, () -> TrialTables.currents(results, task, listed)));
      }
      files.addAll(pair("raster", "Spikes", of, neuron -> of.raster(neuron, ofTask), () -> TrialTables.spikes(results, task, listed)));
      if (!results.tasks().get(task).sources().isEmpty()) {
        files.addAll(pair("sources", "Plastic current by area", of, of.sources(), () -> TrialTables.sources(results, task, listed)));
      }
    }
    outputs.ifPresent(examples -> files.add(Attachment.figure(() -> ReadoutFigures.ofTest(examples, results.overview().recorded()))));
    results.overview().rates().filter(_ -> means).ifPresent(rates -> {
      files.add(Attachment.figure(() -> NetworkFigures.population(results, rates)));
      files.add(Attachment.table("test-population", () -> TrialTables.population(results, rates)));
    });
    results.overview().weights().filter(weights -> weights.groups().size() > 1).ifPresent(weights -> {
      files.add(Attachment.figure(() -> NetworkFigures.weights(weights, results.recordedRates())));
      files.add(Attachment.table("test-weights", () -> TrialTables.weights(weights)));
    });
    if (means && !results.correlations().isEmpty()) {
      files.add(Attachment.figure(() -> NetworkFigures.fit(results.undisturbed())));
      files.addAll(ScoreTables.of(results));
    }
    if (means) {
      files.addAll(psths(ComparedRates.heldOut(directory, results).orElse(null)));
    }
    return files;
  }

  /** {@code heldOut}: null if the test was not compared with held-out trials. */
  private List<Attachment> psths(@Nullable ComparedRates heldOut) {
    List<Attachment> files = new ArrayList<>();
    for (int task = 0; task < results.tasks().size(); task++) {
      NeuronFigures of = new NeuronFigures(results, heldOut, task);
      files.addAll(pair("psth", "Peri-stimulus time histograms", of, of::psth, () -> TrialTables.psth(results, of.task(), listed)));
    }
    return files;
  }

  private List<Attachment> pair(String kind, String title, NeuronFigures figures, IntFunction<Panel> panel, Supplier<CsvTable> table) {
    String name = "test-" + kind + "-task" + (figures.task() + 1);
    return List.of(Attachment.figure(() -> figures.figure(name, title, drawn, panel)), Attachment.table(name, table));
  }

  /** Recorded and model rates of neurons that are neither the best nor the worst fitted ones, in the first scored conditions. */
  public Attachment typicalNeurons(Path directory) {
    return Attachment.figure(() -> typicalNeuronsWith(results.undisturbed(), ComparedRates.heldOut(directory, results).orElse(null)));
  }

  private Figure typicalNeuronsWith(TestResults scored, @Nullable ComparedRates heldOut) {
    int all = results.tasks().size();
    int tasks = Math.min(MAX_TYPICAL_CONDITIONS, scored.tasks().size());
    int[] ranked = SmoothedRates.bestFirst(scored, drawn);
    TrialClock clock = TrialClock.ofTraining(results);
    List<Panel> panels = new ArrayList<>();
    for (int neuron : middleOfEachArea(ranked, each -> results.attributes().textOr(TestResults.AREA, results.neurons()[each], ""))) {
      List<Panel> row = new ArrayList<>();
      for (int task = 0; task < tasks; task++) {
        row.add(new NeuronFigures(results, heldOut, task).psth(neuron).titled(clock.withCondition(results.name(neuron), task, all)));
      }
      panels.addAll(Panel.sharingY(row));
    }
    Grid grid = Grid.of(tasks, TYPICAL_ROW_PT, List.of(), panels);
    return Figure.of("typical-neurons", "Recorded and model rates of typical neurons", "parameters " + results.parametersDigest(), grid)
        .withCaptions(all > tasks ? List.of(tasks + " of " + all + " conditions; 'entrain plot' draws all") : List.of());
  }

  /** Takes from the areas in turn the neuron that is nearest to the middle of its ranking. The order of the ranking is kept. */
  static int[] middleOfEachArea(int[] ranked, IntFunction<String> area) {
    Map<Integer, Integer> turn = new HashMap<>();
    for (List<Integer> members : IntStream.of(ranked).boxed().collect(Collectors.groupingBy(area::apply)).values()) {
      List<Integer> middleFirst =
          members.stream().sorted(Comparator.comparingInt(neuron -> Math.abs(2 * members.indexOf(neuron) - members.size() + 1))).toList();
      middleFirst.forEach(neuron -> turn.put(neuron, middleFirst.indexOf(neuron)));
    }
    List<Integer> chosen =
        IntStream.of(ranked).boxed().sorted(Comparator.comparingInt(neuron -> turn.getOrDefault(neuron, 0))).limit(TYPICAL_NEURONS)
            .toList();
    return IntStream.of(ranked).filter(chosen::contains).toArray();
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
    int[] starts = Indices.where(sorted.length, i -> i == 0 || sorted[i] != sorted[i - 1] + 1);
    return SafeText.list(
        IntStream.range(0, starts.length).boxed().toList(), MAX_RANGES,
        run -> run(sorted[starts[run]] + 1, sorted[(run + 1 < starts.length ? starts[run + 1] : sorted.length) - 1] + 1));
  }

  private static String run(int first, int last) {
    return first == last ? Integer.toString(first) : first + ":" + last;
  }
}

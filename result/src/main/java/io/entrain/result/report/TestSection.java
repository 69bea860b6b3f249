package io.entrain.result.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.comparison.ComparedRates;
import io.entrain.comparison.SplitPsths;
import io.entrain.engine.linalg.Vectors;
import io.entrain.training.metrics.DisplayNames;
import io.entrain.training.metrics.ExplainedVariance;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.TestCorrelations;
import io.entrain.training.metrics.TestResults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the page shows of the last test. */
final class TestSection {
  /** Rows of the table of neurons. Of larger networks, it has neurons of every rank. */
  private static final int MOST_NEURONS = 10_000;

  /** Neurons whose currents and spikes are shown, and trials with their spikes. */
  private static final int MOST_TRACES = 100;

  private static final int MOST_RASTER_TRIALS = 20;

  /** Numbers in all traces. If more would be needed, fewer neurons are shown. */
  private static final int MOST_NUMBERS = 250_000;

  private static final int MOST_TASKS = 20;

  /** Columns of {@code neurons.csv} that the table shows. */
  private static final int MOST_COLUMNS = 4;

  /** These columns are preferred to the others. */
  private static final List<String> FIRST_COLUMNS = List.of(TestResults.ID, DisplayNames.NAME, TestResults.AREA);

  private final TestResults results;
  private final TestResults scored;

  TestSection(TestResults results) {
    this.results = results;
    scored = results.undisturbed();
  }

  /** {@code directory}: the data directory, whose comparison may belong to the test. */
  ObjectNode json(Path directory) {
    Optional<ComparedRates> heldOut = ComparedRates.heldOut(directory, results);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("loop", results.checkpointLoop());
    json.put("trials", results.trials());
    json.put("targets", results.recordedRates() ? "recorded" : "generated");
    json.put("scored_tasks", scored.tasks().size());
    ArrayNode tasks = json.putArray("tasks");
    for (int task = 0; task < results.tasks().size(); task++) {
      ObjectNode node = tasks.addObject();
      node.put("rate_hz", Series.unrounded(results.tasks().get(task).meanRateHz()));
      if (!results.correlations().isEmpty()) {
        TestCorrelations measured = results.correlations().get(task);
        node.put("explained", Series.unrounded(measured.explainedShare()));
        node.put("correlation", Series.unrounded(TestCorrelations.Summary.of(measured.meanOfTrials()).mean()));
      }
    }
    if (!results.correlations().isEmpty()) {
      json.set("neurons", neurons());
    }
    results.overview().recorded().ifPresent(trials -> json.set("recorded", OverviewSection.recorded(trials)));
    results.overview().weights().ifPresent(weights -> json.set("weights", OverviewSection.weights(weights)));
    heldOut.ifPresent(
        rates -> json.set("trajectories", TrajectoriesSection.of(rates, scored.tasks().size(), results.timing().learnEveryMs())));
    json.set("traces", traces());
    addResponses(json, directory, heldOut);
    return json;
  }

  /** Without the PSTHs of a comparison, the page shows the rates that the test has stored. */
  private void addResponses(ObjectNode json, Path directory, Optional<ComparedRates> heldOut) {
    Path scores = directory.resolve("comparison.csv");
    Optional<SplitPsths> psths = heldOut.filter(_ -> Files.exists(scores)).flatMap(_ -> SplitPsths.read(directory, results.weightsId()));
    if (psths.isPresent()) {
      ResponsesSection responses = new ResponsesSection(psths.get(), scored.tasks().size(), results.timing().learnEveryMs());
      json.set("responses", responses.json(AttributeCsv.read(scores), new DisplayNames(results.attributes())));
      json.putObject("rates").put("held_out", true).putArray("neurons");
    } else {
      results.overview().rates().ifPresent(rates -> json.set("population", OverviewSection.population(results, rates, MOST_TASKS)));
      json.set("rates", RatesSection.of(results, shownTasks().size(), heldOut));
    }
  }

  /** Columns of the table of neurons, which has no hidden ones. Measures cover the scored tasks, as in the figure of a test. */
  private ObjectNode neurons() {
    List<TestCorrelations> tasks = scored.correlations();
    int units = RecordedUnits.of(results.attributes(), tasks.getFirst().meanOfTrials().length).count();
    List<ExplainedVariance> variances = tasks.stream().flatMap(task -> task.explained().stream()).toList();
    double[] explained = Vectors.of(variances.isEmpty() ? 0 : units, neuron -> ExplainedVariance.shareOver(variances, neuron));
    double[] correlation = Vectors.of(
        units,
        neuron -> tasks.stream().mapToDouble(task -> task.meanOfTrials()[neuron]).filter(Double::isFinite).average().orElse(Double.NaN));
    int[] shown = shown(explained.length == correlation.length ? explained : correlation);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("all", correlation.length);
    ArrayNode number = json.putArray("neuron");
    Arrays.stream(shown).forEach(neuron -> number.add(neuron + 1));
    ArrayNode columns = json.putArray("columns");
    AttributeTable attributes = results.attributes();
    List<String> known = attributes.rows() < units ? List.of() : attributes.columns();
    Stream.concat(FIRST_COLUMNS.stream().filter(known::contains), known.stream()).distinct().limit(MOST_COLUMNS).forEach(name -> {
      ArrayNode cells = columns.addObject().put("name", name).putArray("cells");
      Arrays.stream(shown).forEach(neuron -> cells.add(attributes.text(name, neuron)));
    });
    json.set("explained", Series.numbers(select(explained, shown)));
    json.set("correlation", Series.numbers(select(correlation, shown)));
    return json;
  }

  private static double[] select(double[] values, int[] neurons) {
    return values.length == 0 ? values : Vectors.select(values, neurons);
  }

  /** All neurons, or as many as the table can have, at equal distances in the order of {@code values}. */
  private static int[] shown(double[] values) {
    int[] order = Indices.sortedBy(Indices.all(values.length), i -> values[i]);
    return Arrays.stream(Vectors.evenlySpaced(order.length, MOST_NEURONS)).map(i -> order[i]).sorted().toArray();
  }

  /** For some neurons: target, mean and standard deviation of the current over trials, and spikes. Times are in ms after the stimulus. */
  private ObjectNode traces() {
    TestResults.Timing timing = results.timing();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("interval_ms", Series.number(timing.learnEveryMs()));
    json.put("from_ms", Series.number(-timing.stimOffMs()));
    json.put("to_ms", Series.number(timing.steps() * timing.dtMs() - timing.stimOffMs()));
    ArrayNode neurons = json.putArray("neurons");
    int numbers = 0;
    for (int index = 0; index < Math.min(MOST_TRACES, results.neurons().length) && numbers < MOST_NUMBERS; index++) {
      numbers += numbers(index);
      ObjectNode neuron = neurons.addObject().put("neuron", results.neurons()[index] + 1).put("name", results.name(index));
      ArrayNode tasks = neuron.putArray("tasks");
      for (TestResults.Task task : shownTasks()) {
        tasks.add(trace(task, index, timing));
      }
    }
    return json;
  }

  private List<TestResults.Task> shownTasks() {
    return results.tasks().subList(0, Math.min(MOST_TASKS, results.tasks().size()));
  }

  /** How many numbers the traces of a neuron have. */
  private int numbers(int index) {
    return shownTasks().stream()
        .mapToInt(task -> 3 * task.rows() + shownTrials(task).stream().mapToInt(trial -> trial.spikeSteps()[index].length).sum())
        .sum();
  }

  private static List<TestResults.Trial> shownTrials(TestResults.Task task) {
    return task.trials().subList(0, Math.min(MOST_RASTER_TRIALS, task.trials().size()));
  }

  private static ObjectNode trace(TestResults.Task task, int index, TestResults.Timing timing) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    double[] mean = new double[task.rows()];
    double[] deviation = new double[task.rows()];
    int trials = task.trials().size();
    for (int row = 0; row < task.rows(); row++) {
      int current = row;
      double average = task.trials().stream().mapToDouble(trial -> trial.currents()[current][index]).average().orElse(Double.NaN);
      double squares =
          task.trials().stream().mapToDouble(trial -> trial.currents()[current][index] - average).map(x -> x * x).sum();
      mean[row] = average;
      deviation[row] = trials < 2 ? Double.NaN : Math.sqrt(squares / (trials - 1));
    }
    json.set("target", Series.numbers(task.target(index)));
    json.set("mean", Series.numbers(mean));
    json.set("deviation", Series.numbers(deviation));
    ArrayNode spikes = json.putArray("spikes");
    for (TestResults.Trial trial : shownTrials(task)) {
      spikes.add(
          Series.numbers(
              Arrays.stream(trial.spikeSteps()[index]).mapToDouble(step -> step * timing.dtMs() - timing.stimOffMs()).toArray()));
    }
    return json;
  }
}

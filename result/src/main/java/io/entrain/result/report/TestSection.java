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
import io.entrain.training.metrics.ExplainedVariance;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.TestCorrelations;
import io.entrain.training.metrics.TestResults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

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

  private final TestResults results;

  TestSection(TestResults results) {
    this.results = results;
  }

  /** {@code directory}: the data directory, whose comparison may belong to the test. */
  ObjectNode json(Path directory) {
    Optional<ComparedRates> heldOut = ComparedRates.heldOut(directory, results);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("loop", results.checkpointLoop());
    json.put("trials", results.trials());
    json.put("targets", results.recordedRates() ? "recorded" : "generated");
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
    heldOut.ifPresent(rates -> json.set("trajectories", TrajectoriesSection.of(rates, results.timing().learnEveryMs())));
    json.set("traces", traces());
    addResponses(json, directory, heldOut);
    return json;
  }

  /** Without the PSTHs of a comparison, the page shows the rates that the test has stored. */
  private void addResponses(ObjectNode json, Path directory, Optional<ComparedRates> heldOut) {
    Path scores = directory.resolve("comparison.csv");
    Optional<SplitPsths> psths = heldOut.filter(_ -> Files.exists(scores)).flatMap(_ -> SplitPsths.read(directory, results.weightsId()));
    if (psths.isPresent()) {
      json.set("responses", new ResponsesSection(psths.get(), results.timing().learnEveryMs()).json(AttributeCsv.read(scores)));
      json.putObject("rates").put("held_out", true).putArray("neurons");
    } else {
      results.overview().rates().ifPresent(rates -> json.set("population", OverviewSection.population(results, rates, MOST_TASKS)));
      json.set("rates", RatesSection.of(results, shownTasks().size(), heldOut));
    }
  }

  /** Columns of the table of neurons, which has no hidden ones. Measures are means over tasks. */
  private ObjectNode neurons() {
    double[] explained = mean(task -> task.explained().map(ExplainedVariance::shares).orElseGet(() -> new double[0]));
    double[] correlation = mean(TestCorrelations::meanOfTrials);
    int[] shown = shown(explained.length == correlation.length ? explained : correlation);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("all", correlation.length);
    ArrayNode number = json.putArray("neuron");
    Arrays.stream(shown).forEach(neuron -> number.add(neuron + 1));
    ArrayNode columns = json.putArray("columns");
    AttributeTable attributes = results.attributes();
    for (String name : attributes.rows() < correlation.length ? List.<String>of() : attributes.columns()) {
      if (columns.size() < MOST_COLUMNS) {
        ObjectNode column = columns.addObject().put("name", name);
        ArrayNode cells = column.putArray("cells");
        Arrays.stream(shown).forEach(neuron -> cells.add(attributes.text(name, neuron)));
      }
    }
    json.set("explained", Series.numbers(select(explained, shown)));
    json.set("correlation", Series.numbers(select(correlation, shown)));
    return json;
  }

  private double[] mean(java.util.function.Function<TestCorrelations, double[]> measure) {
    List<double[]> tasks = results.correlations().stream().map(measure).toList();
    int neurons = tasks.stream().mapToInt(values -> values.length).min().orElse(0);
    return Vectors.of(
        RecordedUnits.of(results.attributes(), neurons).count(),
        neuron -> tasks.stream().mapToDouble(values -> values[neuron]).average().orElse(Double.NaN));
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

package io.entrain.result.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.comparison.SplitPsths;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.training.metrics.DisplayNames;
import io.entrain.training.metrics.TestResults;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The held-out and the simulated responses of the neurons, encoded as in {@link RatesSection}. Heat maps show the most reliable ones, and
 * the others can be chosen one by one. The training trials alone choose the neurons, their order, their preferred conditions, their colour
 * scales and the smoothing. Trials with a stimulation take no part in this, because its onset would pass for a response.
 */
final class ResponsesSection {
  private static final double MIN_RELIABILITY = 0.5;

  /** Of a recording with fewer reliable neurons, so many are shown all the same. */
  private static final int MIN_NEURONS = 20;
  private static final int MAX_NEURONS = 300;

  /** Neurons that can be chosen, with those of the heat maps. */
  private static final int MAX_LISTED = 2000;
  private static final int MAX_COLUMNS = 400;
  private static final int MAX_BYTES = 1_500_000;

  private final SplitPsths psths;
  private final SplitHalves halves;
  private final double[] reliabilities;
  private final long reliable;
  private final int[] shown;
  private final int[] others;
  private final int tasks;
  private final int columns;
  private final SmoothingKernel kernel;

  /** {@code scoredTasks}: the number of tasks without a stimulation, which come first. */
  ResponsesSection(SplitPsths psths, int scoredTasks, double rowMs) {
    this.psths = psths;
    halves = new SplitHalves(Arrays.copyOf(psths.oddHz(), scoredTasks), Arrays.copyOf(psths.evenHz(), scoredTasks), rowMs);
    tasks = psths.modelHz().length;
    columns = Math.min(MAX_COLUMNS, psths.modelHz()[0].length);
    int neurons = Math.min(psths.modelHz()[0][0].length, psths.heldOutHz()[0][0].length);
    reliabilities = Vectors.of(neurons, halves::reliability);
    reliable = Arrays.stream(reliabilities).filter(reliability -> reliability >= MIN_RELIABILITY).count();
    int[] ranked = IntStream.range(0, neurons).boxed().sorted(Comparator.comparingDouble(neuron -> -reliabilities[neuron]))
        .limit(Math.max(MIN_NEURONS, reliable)).mapToInt(Integer::intValue).toArray();
    int room = Math.clamp(MAX_BYTES / (2L * tasks * columns), 1, MAX_LISTED);
    // An even sample, because the most reliable neurons of a large recording would flatter the fit.
    shown = sample(ranked, Math.min(room, MAX_NEURONS));
    others = sample(Indices.where(neurons, neuron -> Arrays.stream(shown).noneMatch(each -> each == neuron)), room - shown.length);
    kernel = halves.smoothing(shown);
  }

  private static int[] sample(int[] neurons, int maxCount) {
    return Vectors.select(neurons, Vectors.evenlySpaced(neurons.length, maxCount));
  }

  /** {@code scores}: the table of the comparison with a row for each neuron. */
  ObjectNode json(AttributeTable scores, DisplayNames labels) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("columns", columns).put("all", reliabilities.length)
        .put("reliable", reliable).put("min_reliability", MIN_RELIABILITY)
        .put("smoothing_ms", Series.number(1000 * kernel.widthS()));
    ArrayNode neurons = json.putArray("neurons");
    Arrays.stream(shown).mapToObj(neuron -> neuron(neuron, scores, labels))
        .sorted(Comparator.comparingInt(each -> each.path("peak").asInt()))
        .forEach(neurons::add);
    json.putArray("others").addAll(Arrays.stream(others).mapToObj(neuron -> neuron(neuron, scores, labels)).toList());
    return json;
  }

  private ObjectNode neuron(int neuron, AttributeTable scores, DisplayNames labels) {
    double[][] training = smoothed(halves.oddHz().length, task -> halves.meanHz(task, neuron));
    double[][] heldOut = smoothed(tasks, task -> SplitPsths.course(psths.heldOutHz()[task], neuron));
    double[][] model = smoothed(tasks, task -> SplitPsths.course(psths.modelHz()[task], neuron));
    int preferred =
        IntStream.range(0, training.length).boxed().max(Comparator.comparingDouble(task -> range(training[task]).getMax())).orElseThrow();
    DoubleSummaryStatistics scale = range(training);
    double highest = Math.max(range(heldOut).getMax(), range(model).getMax());
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("neuron", neuron + 1).put("preferred", preferred)
        .put("peak", IntStream.range(0, columns).filter(column -> training[preferred][column] == scale.getMax()).findFirst().orElse(0))
        .put("reliability", Series.number(reliabilities[neuron])).put("highest", Series.number(highest))
        .put("low", Series.number(scale.getMin())).put("high", Series.number(scale.getMax())).put("label", labels.of(neuron, ""));
    for (String column : List.of(TestResults.AREA, "correlation", "ceiling", "signal_share", "explained", "psth_explained")) {
      json.put(column, scores.textOr(column, neuron, ""));
    }
    for (int task = 0; task < tasks; task++) {
      json.withArrayProperty("held_out").add(RatesSection.encode(heldOut[task], columns, highest));
      json.withArrayProperty("model").add(RatesSection.encode(model[task], columns, highest));
    }
    return json;
  }

  private double[][] smoothed(int count, IntFunction<double[]> ofTask) {
    return IntStream.range(0, count).mapToObj(ofTask).map(hz -> Series.binned(halves.smooth(kernel, hz), columns)).toArray(double[][]::new);
  }

  private static DoubleSummaryStatistics range(double[]... courses) {
    return Arrays.stream(courses).flatMapToDouble(Arrays::stream).filter(Double::isFinite).summaryStatistics();
  }
}

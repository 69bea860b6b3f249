package io.entrain.result.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.comparison.ComparedRates;
import io.entrain.comparison.SplitPsths;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.training.metrics.PeristimulusHistogram;
import io.entrain.training.metrics.PopulationRates;
import io.entrain.training.metrics.TestResults;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Recorded and model rates of single neurons over time, both smoothed in the same way: of those that were tested, and of the sample that
 * the heat maps show. Each response is a text in Base64 with a byte for each time: 0 to 254 from 0 Hz to the highest rate of the neuron,
 * 255 if it is not known.
 */
final class RatesSection {
  private static final int MOST_COLUMNS = 150;

  /** Bytes of all responses. If more would be needed, fewer neurons have them. */
  private static final int MOST_BYTES = 1_500_000;

  private static final int HIGHEST = 254;
  private static final int UNKNOWN = 255;
  private static final double MS_PER_SECOND = 1000;

  private final TestResults results;
  private final int tasks;
  private final SmoothingKernel kernel;

  private RatesSection(TestResults results, int tasks) {
    this.results = results;
    this.tasks = tasks;
    kernel = results.overview().smoothing();
  }

  /** Responses of a neuron in each task, Hz. */
  private record Responses(double[][] targetHz, double[][] modelHz) {}

  /** The rates in the first {@code tasks} tasks. Those of held-out trials take the place of the targets. */
  static ObjectNode of(TestResults results, int tasks, Optional<ComparedRates> heldOut) {
    return new RatesSection(results, tasks).json(heldOut);
  }

  private ObjectNode json(Optional<ComparedRates> heldOut) {
    Map<Integer, Responses> responses = new TreeMap<>();
    results.overview().rates().ifPresent(rates -> {
      for (int index = 0; index < rates.neurons().length; index++) {
        responses.put(rates.neurons()[index], ofSample(rates, index));
      }
    });
    for (int index = 0; index < results.neurons().length; index++) {
      int position = index;
      responses.computeIfAbsent(results.neurons()[index], _ -> tested(position));
    }
    heldOut.ifPresent(
        rates -> responses.replaceAll(
            (neuron, own) -> new Responses(
                IntStream.range(0, tasks).mapToObj(task -> untilEnd(task, rates.recordedHz(task, neuron))).toArray(double[][]::new),
                own.modelHz)));
    int columns = Math.min(MOST_COLUMNS, results.tasks().getFirst().rows());
    int most = Math.max(1, MOST_BYTES / (2 * tasks * columns));
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("columns", columns).put("held_out", heldOut.isPresent());
    ArrayNode neurons = json.putArray("neurons");
    responses.entrySet().stream().limit(most).forEach(entry -> {
      Responses own = entry.getValue();
      double highest = Stream.of(own.targetHz, own.modelHz).flatMap(Arrays::stream).flatMapToDouble(Arrays::stream)
          .filter(Double::isFinite).max().orElse(0);
      ObjectNode neuron = neurons.addObject().put("neuron", entry.getKey() + 1).put("highest", Series.number(highest));
      ArrayNode targets = neuron.putArray("target");
      ArrayNode model = neuron.putArray("model");
      for (int task = 0; task < tasks; task++) {
        targets.add(encode(own.targetHz[task], columns, highest));
        model.add(encode(own.modelHz[task], columns, highest));
      }
    });
    return json;
  }

  private Responses ofSample(PopulationRates rates, int index) {
    double binSeconds = results.timing().learnEveryMs() / MS_PER_SECOND;
    return new Responses(
        IntStream.range(0, tasks).mapToObj(task -> untilEnd(task, SplitPsths.course(rates.targetHz()[task], index)))
            .toArray(double[][]::new),
        IntStream.range(0, tasks).mapToObj(task -> kernel.smoothWithin(SplitPsths.course(rates.modelHz()[task], index), binSeconds))
            .toArray(double[][]::new));
  }

  private Responses tested(int position) {
    double binSeconds = results.timing().learnEveryMs() / MS_PER_SECOND;
    return new Responses(
        IntStream.range(0, tasks).mapToObj(task -> untilEnd(task, results.tasks().get(task).targetRateHz(position)))
            .toArray(double[][]::new),
        IntStream.range(0, tasks)
            .mapToObj(task -> kernel.smoothWithin(PeristimulusHistogram.of(results, task, position).meanHz(), binSeconds))
            .toArray(double[][]::new));
  }

  private double[] untilEnd(int task, double[] hz) {
    return results.overview().recorded().map(trials -> trials.untilEnd(task, hz, results.timing().learnEveryMs())).orElse(hz);
  }

  static String encode(double[] hz, int columns, double highest) {
    double[] means = Series.binned(hz, columns);
    byte[] bytes = new byte[columns];
    for (int column = 0; column < columns; column++) {
      double mean = means[column];
      bytes[column] = (byte) (Double.isNaN(mean) ? UNKNOWN : highest > 0 ? Math.round(HIGHEST * Math.max(0, mean) / highest) : 0);
    }
    return Base64.getEncoder().encodeToString(bytes);
  }
}

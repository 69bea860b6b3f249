package io.entrain.result.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.recordings.RecordedTrials;
import io.entrain.training.metrics.GroupWeights;
import io.entrain.training.metrics.PopulationMaps;
import io.entrain.training.metrics.PopulationRates;
import io.entrain.training.metrics.TestResults;
import java.util.Arrays;
import java.util.Base64;

/** What the page shows of the whole network: responses of many neurons, and weights between groups of neurons. */
final class OverviewSection {
  /** Columns of a heat map. Longer responses are averaged in as many parts. */
  private static final int MOST_COLUMNS = 200;

  /** The byte of the highest rate. Higher rates have it, too. */
  private static final int HIGHEST = 254;

  /** The byte of a rate that is not known. */
  private static final int UNKNOWN = 255;

  private OverviewSection() {}

  /**
   * Heat maps of the first {@code tasks} tasks. Each is a text in Base64 with a byte for each neuron and time, neuron by neuron: 0 to 254
   * from the lowest to the highest target rate of the neuron, 255 if it is not known.
   */
  static ObjectNode population(TestResults results, PopulationRates rates, int tasks) {
    PopulationMaps maps = PopulationMaps.of(results, rates);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode neurons = json.putArray("neurons");
    Arrays.stream(maps.neurons()).forEach(neuron -> neurons.add(neuron + 1));
    json.put("columns", Math.min(MOST_COLUMNS, rates.modelHz()[0].length));
    add(json.putArray("targets"), maps.targets(), tasks);
    add(json.putArray("model"), maps.model(), tasks);
    return json;
  }

  private static void add(ArrayNode array, double[][][] maps, int tasks) {
    Arrays.stream(maps).limit(tasks).forEach(map -> array.add(encode(map)));
  }

  private static String encode(double[][] map) {
    int columns = map.length == 0 ? 0 : Math.min(MOST_COLUMNS, map[0].length);
    byte[] bytes = new byte[map.length * columns];
    for (int row = 0; row < map.length; row++) {
      double[] means = Series.binned(map[row], columns);
      for (int column = 0; column < columns; column++) {
        double mean = means[column];
        bytes[row * columns + column] = (byte) (Double.isNaN(mean) ? UNKNOWN : Math.round(Math.clamp(mean, 0, 1) * HIGHEST));
      }
    }
    return Base64.getEncoder().encodeToString(bytes);
  }

  /** Sums of the weights onto a neuron, ms: a row for each postsynaptic group that learns, a column for each presynaptic one. */
  static ObjectNode weights(GroupWeights weights) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode from = json.putArray("from");
    weights.groups().forEach(from::add);
    ArrayNode onto = json.putArray("onto");
    ArrayNode positive = json.putArray("positive");
    ArrayNode negative = json.putArray("negative");
    for (int group = 0; group < weights.groups().size(); group++) {
      if (!Double.isNaN(weights.positive()[group][0])) {
        onto.add(weights.groups().get(group));
        Arrays.stream(weights.positive()[group]).mapToObj(Series::unrounded).forEach(positive.addArray()::add);
        Arrays.stream(weights.negative()[group]).mapToObj(Series::unrounded).forEach(negative.addArray()::add);
      }
    }
    return json;
  }

  /** The event at time 0, the condition of each task, and the times of the events in each task, ms after the stimulus. */
  static ObjectNode recorded(RecordedTrials trials) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("event", trials.event());
    json.put("start_ms", Series.number(trials.startMs()));
    ArrayNode conditions = json.putArray("conditions");
    trials.conditions().forEach(conditions::add);
    ObjectNode events = json.putObject("events");
    trials.events().forEach((name, times) -> events.set(name, Series.numbers(times)));
    return json;
  }
}

package io.entrain.training.metrics;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.attributes.NeuronRole;
import io.entrain.engine.linalg.Vectors;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.metrics.SpikeLog.Chunk;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The tables {@code units} and {@code intervals/trials} of Neurodata Without Borders (NWB): the spike times of neuron after neuron, in
 * seconds. Spikes are recorded in order of time, so they are sorted here, for as many neurons at a time as fit into memory.
 */
final class NwbUnits {
  private static final String TIMES = "units/spike_times";
  private static final String TRIALS = "intervals/trials";
  /** The namespace of the types of tables. */
  private static final String COMMON = "hdmf-common";
  /** Spikes that are sorted at a time. */
  private static final int SORTED_AT_ONCE = 1 << 23;

  private final SpikeLog log;
  private final List<Chunk> chunks;
  /** Recorded neurons, ascending, and the number of spikes of all neurons up to each of them. */
  private final int[] neurons;
  private final long[] ends;

  NwbUnits(SpikeLog log) {
    this.log = log;
    chunks = log.chunks();
    boolean[] chosen = log.chosen();
    neurons = Indices.where(chosen.length, neuron -> chosen[neuron]);
    long[] counts = new long[chosen.length];
    for (Chunk chunk : chunks) {
      for (int neuron : log.neurons(chunk)) {
        counts[neuron]++;
      }
    }
    ends = new long[neurons.length];
    long total = 0;
    for (int unit = 0; unit < neurons.length; unit++) {
      total += counts[neurons[unit]];
      ends[unit] = total;
    }
  }

  private long begin(int unit) {
    return unit == 0 ? 0 : ends[unit - 1];
  }

  /**
   * Adds all that NWB requires.
   *
   * @param tasks task of each trial
   */
  Hdf5Writer addTo(Hdf5Writer writer, int[] tasks, SpikeFile.Labels labels) {
    String now = OffsetDateTime.now(ZoneOffset.UTC).format(DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssxxx", Locale.ROOT));
    typed(writer, "/", "core", "NWBFile").attribute("/", "nwb_version", "2.7.0")
        .text("identifier", UUID.randomUUID().toString())
        .text("session_description", "test trials of a simulated network")
        .text("session_start_time", now)
        .text("timestamps_reference_time", now)
        .variableLengthTexts("file_create_date", List.of(now));
    List.of("acquisition", "analysis", "general", "processing", "stimulus/presentation", "stimulus/templates").forEach(writer::emptyGroup);
    addUnits(writer, labels.neurons());
    addTrials(writer, tasks, labels.conditions());
    return writer;
  }

  private void addUnits(Hdf5Writer writer, AttributeTable attributes) {
    List<Integer> parts = parts();
    writer.ints("units/id", neurons)
        .blocks(
            TIMES, ElementType.FLOAT64, new long[] {begin(neurons.length)}, parts.size() - 1,
            part -> seconds(parts.get(part), parts.get(part + 1)))
        .unsignedLongs(TIMES + "_index", ends);
    typed(writer, TIMES + "_index", COMMON, "VectorIndex").attribute(TIMES + "_index", "description", "where the spikes of each unit end")
        .referenceAttribute(TIMES + "_index", "target", TIMES);
    Map<String, String> columns = new LinkedHashMap<>(Map.of("spike_times", "times of the spikes, s"));
    for (String column : Stream.of("id", TestResults.AREA, NeuronRole.COLUMN).filter(attributes::has).toList()) {
      String name = column.equals("id") ? "recorded_id" : column;
      writer.variableLengthTexts("units/" + name, Arrays.stream(neurons).mapToObj(neuron -> attributes.text(column, neuron)).toList());
      boolean role = column.equals(NeuronRole.COLUMN);
      columns.put(name, role ? "trained, untrained, held out or hidden" : column + " of the recorded unit that the neuron has learned");
    }
    table(typed(writer, "units", "core", "Units"), "units", "simulated neurons, numbered from 0", columns);
  }

  private void addTrials(Hdf5Writer writer, int[] tasks, List<String> conditions) {
    writer.ints(TRIALS + "/id", IntStream.range(0, log.trials()).toArray())
        .doubles(TRIALS + "/start_time", boundaries(0))
        .doubles(TRIALS + "/stop_time", boundaries(1))
        .ints(TRIALS + "/task", tasks);
    Map<String, String> columns = new LinkedHashMap<>();
    columns.put("start_time", "beginning of the trial, s");
    columns.put("stop_time", "end of the trial, s");
    columns.put("task", "condition of the trial, from 0");
    if (Arrays.stream(tasks).allMatch(task -> task < conditions.size())) {
      writer.variableLengthTexts(TRIALS + "/condition", Arrays.stream(tasks).mapToObj(conditions::get).toList());
      columns.put("condition", "what the recorded trials of this condition have in common");
    }
    table(typed(writer, TRIALS, "core", "TimeIntervals"), TRIALS, "simulated trials, one after the other", columns);
  }

  /** Gives a group, whose datasets were added, the attributes of a table. {@code columns}: the description of each. */
  private static void table(Hdf5Writer writer, String group, String description, Map<String, String> columns) {
    writer.attribute(group, "description", description).attribute(group, "colnames", columns.keySet().toArray(String[]::new));
    typed(writer, group + "/id", COMMON, "ElementIdentifiers");
    columns.forEach(
        (name, text) -> typed(writer, group + "/" + name, COMMON, "VectorData").attribute(group + "/" + name, "description", text));
  }

  private static Hdf5Writer typed(Hdf5Writer writer, String node, String namespace, String type) {
    return writer.attribute(node, "namespace", namespace).attribute(node, "neurodata_type", type)
        .attribute(node, "object_id", UUID.randomUUID().toString());
  }

  private double[] boundaries(int offset) {
    return Vectors.of(log.trials(), trial -> log.startMs(trial + offset) / 1000);
  }

  /** Divides the units into ranges that are sorted at a time; returns the first unit of each, and the number of units. */
  private List<Integer> parts() {
    List<Integer> parts = new ArrayList<>(List.of(0));
    for (int unit = 1; unit < neurons.length; unit++) {
      if (ends[unit] - begin(parts.getLast()) > SORTED_AT_ONCE) {
        parts.add(unit);
      }
    }
    parts.add(neurons.length);
    return parts;
  }

  /** The spike times of the units {@code from .. to-1}, one unit after the other. */
  private double[] seconds(int from, int to) {
    int[] next = new int[log.chosen().length];
    for (int unit = from; unit < to; unit++) {
      next[neurons[unit]] = Math.toIntExact(begin(unit) - begin(from));
    }
    double[] sorted = new double[Math.toIntExact(begin(to) - begin(from))];
    for (Chunk chunk : chunks) {
      double[] times = log.timesMs(chunk);
      int[] ofSpike = log.neurons(chunk);
      for (int spike = 0; spike < times.length; spike++) {
        if (ofSpike[spike] >= neurons[from] && ofSpike[spike] <= neurons[to - 1]) {
          sorted[next[ofSpike[spike]]++] = times[spike] / 1000;
        }
      }
    }
    return sorted;
  }
}

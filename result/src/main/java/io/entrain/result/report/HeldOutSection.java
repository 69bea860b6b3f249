package io.entrain.result.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.glm.SignalFilter;
import io.entrain.recordings.SignalLayout;
import io.entrain.result.table.PredictedTrials;
import io.entrain.result.table.PredictedTrialsFile;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.metrics.DisplayNames;
import io.entrain.training.metrics.TestResults;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * The single trials and the filters of a fit with signals. To bound the size of the page, it has an even sample of the units by their
 * score, and of the trials. Each curve is a text in Base64 with a byte for each time, as in {@link RatesSection}.
 */
final class HeldOutSection {
  private static final int MAX_UNITS = 300;
  private static final int MAX_TRIALS = 60;
  private static final int MAX_COLUMNS = 400;
  /** Limits the channels of all signals together, and so the number of filters. */
  private static final int MAX_CHANNELS = 16;
  /** A unit with more spikes in a trial is shown with its counts. */
  private static final int MAX_SPIKES = 400;
  /** Limits the texts of all trials, unless the first one is longer. */
  private static final int MAX_CHARACTERS = 2_500_000;

  private final PredictedTrials all;
  private final int columns;
  /** The units that are shown, in ascending order. */
  private final int[] shown;

  HeldOutSection(PredictedTrials all) {
    this.all = all;
    columns = Math.min(MAX_COLUMNS, all.timing().rows());
    PredictedTrials.Units units = all.units();
    int[] ranked = Indices.sortedBy(Indices.all(units.meanHz().length), unit -> units.perSpike(units.networkBits(), unit));
    shown = Arrays.stream(Vectors.select(ranked, Vectors.evenlySpaced(ranked.length, MAX_UNITS))).sorted().toArray();
  }

  /** The section for the trials that a data directory has stored. */
  static ObjectNode of(Path directory) {
    PredictedTrials trials = PredictedTrialsFile.read(directory, MAX_TRIALS);
    return new HeldOutSection(trials).json(NeuronAttributes.ofRecorded(directory, trials.units().meanHz().length));
  }

  /** {@code neurons}: what is known of the units. */
  ObjectNode json(AttributeTable neurons) {
    SignalLayout layout = all.signals().layout();
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("all_units", all.units().meanHz().length)
        .put("all_trials", all.signals().trials().length).put("all_channels", layout.width())
        .put("to_ms", Series.unrounded(1000 * all.timing().lengthS()));
    List<SignalFilter> filters = all.filters().stream().limit(MAX_CHANNELS).toList();
    ArrayNode described = json.putArray("filters");
    filters.forEach(
        filter -> described.addObject().put("signal", filter.signal()).put("channel", filter.channel()).put("events", filter.events())
            .set("lags_ms", Series.numbers(filter.lagsMs())));
    DisplayNames labels = new DisplayNames(neurons);
    json.putArray("units")
        .addAll(Arrays.stream(shown).mapToObj(unit -> unit(unit, neurons, filters).put("label", labels.of(unit, ""))).toList());
    List<ObjectNode> trials = all.trials().stream().map(this::trial).toList();
    int longest = trials.stream().mapToInt(trial -> trial.toString().length()).max().orElse(1);
    int[] kept = Vectors.evenlySpaced(trials.size(), Math.max(1, MAX_CHARACTERS / longest));
    json.putArray("trials").addAll(Arrays.stream(kept).mapToObj(trials::get).toList());
    return json;
  }

  private ObjectNode unit(int unit, AttributeTable neurons, List<SignalFilter> filters) {
    PredictedTrials.Units units = all.units();
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("neuron", unit + 1).put("spikes", Series.number(units.spikes()[unit]))
        .put("network", Series.unrounded(units.perSpike(units.networkBits(), unit)))
        .put("glm", Series.unrounded(units.perSpike(units.glmBits(), unit)))
        .put("psth", Series.unrounded(units.perSpike(units.psthBits(), unit)));
    for (String column : List.of(TestResults.ID, TestResults.AREA)) {
      json.put(column, neurons.textOr(column, unit, ""));
    }
    json.putArray("filters").addAll(filters.stream().map(filter -> curve(filter.weights()[unit], filter.lagsMs().length)).toList());
    return json;
  }

  private ObjectNode trial(PredictedTrials.Trial trial) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("trial", trial.row() + 1).put("condition", trial.condition())
        .put("session", trial.session());
    SignalLayout layout = all.signals().layout();
    ArrayNode signals = json.putArray("signals");
    for (int index = 0; index < layout.signals().size() && layout.firstColumn(index) < MAX_CHANNELS; index++) {
      SignalLayout.Signal signal = layout.signals().get(index);
      ArrayNode channels = signals.addObject().put("name", signal.name()).put("events", signal.events()).putArray("channels");
      for (int channel = 0; channel < Math.min(signal.channels().size(), MAX_CHANNELS - layout.firstColumn(index)); channel++) {
        double[] values = all.signal(trial, index, channel);
        double[] drawn = signal.events() ? Vectors.of(values.length, step -> values[step] == 0 ? 0 : 1) : values;
        channels.add(curve(drawn, MAX_COLUMNS).put("name", signal.channels().get(channel)));
      }
    }
    ArrayNode units = json.putArray("units");
    boolean binned = trial.isBinned();
    double[][] spikesMs = trial.spikesOfColumnsMs();
    for (int column = 0; column < trial.units().length; column++) {
      if (Arrays.binarySearch(shown, trial.units()[column]) >= 0) {
        units.add(activity(trial, column, spikesMs[column], binned));
      }
    }
    return json;
  }

  private ObjectNode activity(PredictedTrials.Trial trial, int column, double[] spikesMs, boolean binned) {
    int unit = trial.units()[column];
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("neuron", unit + 1);
    json.set("network", curve(trial.course(trial.networkHz(), column), columns));
    json.set("glm", curve(trial.course(trial.glmHz(), column), columns));
    json.set("psth", curve(all.psthHz(trial.condition(), unit), columns));
    double[] counts = trial.course(trial.counts(), column);
    if (!binned && spikesMs.length <= MAX_SPIKES) {
      json.set("spikes_ms", Series.numbers(spikesMs));
    }
    if (!json.has("spikes_ms") || Arrays.stream(counts).anyMatch(Double::isNaN)) { // it also shows when the unit was not observed
      json.set("recorded", curve(Vectors.divided(counts, all.timing().binWidthS()), columns));
    }
    return json;
  }

  /** The means of values in at most so many equal parts, as bytes from their lowest value to their highest one. */
  private static ObjectNode curve(double[] values, int maxColumns) {
    double[] means = Series.binned(values, Math.min(maxColumns, values.length));
    double low = Arrays.stream(Vectors.defined(means)).min().orElse(0);
    double range = Arrays.stream(Vectors.defined(means)).max().orElse(0) - low;
    return JsonNodeFactory.instance.objectNode().put("low", Series.number(low)).put("range", Series.number(range))
        .put("bytes", RatesSection.encode(Vectors.of(means.length, column -> means[column] - low), means.length, range));
  }
}

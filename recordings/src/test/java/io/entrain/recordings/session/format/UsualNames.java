package io.entrain.recordings.session.format;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Chooses names that laboratories use for the arrays and columns of a session, and the order in which they are written. */
final class UsualNames {
  private static final Map<String, List<String>> NAMES =
      Map.ofEntries(
          Map.entry("spike_times", List.of("spike_times", "spikeTimes", "SpikeTimes", "spiketimes", "spike_time", "spike_timestamps")),
          Map.entry(
              "spike_clusters",
              List.of("spike_clusters", "spikeClusters", "spike_units", "spike_neuron", "SpikeCells", "spike_cluster_id", "spikeUnitID")),
          Map.entry("unit_id", List.of("unit_id", "unitID", "unit_ids", "cluster_id", "neuronId", "cell_id")),
          Map.entry("unit_area", List.of("unit_area", "unitArea", "unit_region", "neuron_brain_area", "cluster_location", "cellRegion")),
          Map.entry(
              "trial_start_time",
              List.of(
                  "trial_start_time", "trialStart", "trial_start", "trialStartTime", "trials_begin", "TrialOnset", "trial_start_time_s")),
          Map.entry(
              "trial_stop_time",
              List.of("trial_stop_time", "trialStop", "trial_end", "trialEndTime", "trials_stop", "TrialEnd", "trial_stop_s")),
          Map.entry("trial_side", List.of("trial_side", "trialSide", "trials_side")),
          Map.entry("spike_time", List.of("spike_time", "Spike time (s)", "time", "t", "SpikeTime", "timestamps", "time_s")),
          Map.entry("unit", List.of("unit", "Unit", "cluster_id", "neuron ID", "Cell", "unit #", "node_ids", "sender")),
          Map.entry("area", List.of("area", "Brain area", "region", "brainRegion", "location")),
          Map.entry("start_time", List.of("start_time", "StartTime", "start", "trial start (s)", "onset", "t_start")),
          Map.entry("stop_time", List.of("stop_time", "end_time", "End", "trial stop", "stop", "t_end")),
          Map.entry("side", List.of("side")));

  private final Random random;

  UsualNames(long seed) {
    random = new Random(seed);
  }

  /** One of the names for what Entrain calls {@code name}. */
  String of(String name) {
    List<String> usual = NAMES.getOrDefault(name, List.of(name));
    return usual.get(random.nextInt(usual.size()));
  }

  /** The same arrays under other names and in another order. */
  <T> Map<String, T> renamed(Map<String, T> arrays) {
    List<String> names = new ArrayList<>(arrays.keySet());
    Collections.shuffle(names, random);
    Map<String, T> renamed = new LinkedHashMap<>();
    names.forEach(name -> renamed.put(of(name), arrays.get(name)));
    return renamed;
  }

  /** One of some alternatives. */
  @SafeVarargs
  final <T> T either(T... alternatives) {
    return alternatives[random.nextInt(alternatives.length)];
  }
}

package io.entrain.config.upgrade;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The stored parameters of earlier releases. All files of a network have their digest, so they must be evaluated as they were. */
public final class EarlierParameters {
  /**
   * The parameters that the first release lacked, each with the value that gives the results of before, as {@code param.json} would record
   * it. Each new parameter that can change results needs an entry.
   */
  public static final Map<String, String> BEFORE_THEY_WERE_ADDED = Map.ofEntries(
      Map.entry("learning", "original"),
      Map.entry("guided_loops", "0"),
      Map.entry("guidance", "0.5"),
      Map.entry("plastic_wiring.sign", "free"),
      Map.entry("weight_bound", "0 ms"),
      Map.entry("sweep_parts", "0"),
      Map.entry("feedforward_traces", "spikes"),
      Map.entry("lead_in", "0 ms"),
      Map.entry("feedforward_every", "0 ms"),
      Map.entry("noise_in_error", "true"),
      Map.entry("feedforward_firing", "poisson"),
      Map.entry("noise_generator", "computed"));

  private EarlierParameters() {}

  /**
   * The name under which the stored parameters have a file. Before 0.6.0, it had backslashes on Windows.
   *
   * @param name a relative path with slashes
   * @param stored the values in {@code param.json}
   */
  public static String fileName(String name, Collection<String> stored) {
    String earlier = name.replace('/', '\\');
    return stored.stream().anyMatch(value -> value.equals(earlier) || value.startsWith(earlier + ":/")) ? earlier : name;
  }

  /**
   * Upgrades the parameters that the networks of a sweep have in common. Before 0.4.0, they did not name the sources in a form that can be
   * compared. The networks of those releases are never used again, so any sources agree with them.
   *
   * @param key the name under which the sources are stored today
   * @param sources their present value
   */
  public static Map<String, String> ofSweep(Map<String, String> stored, String key, String sources) {
    Map<String, String> upgraded = new HashMap<>(stored);
    if (upgraded.remove("options of init") != null) {
      upgraded.put(key, sources);
    }
    return upgraded;
  }
}

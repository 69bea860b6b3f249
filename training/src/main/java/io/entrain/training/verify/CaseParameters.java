package io.entrain.training.verify;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValueType;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.Parameter;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.config.catalog.ParameterKind;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The parameters of a case, from its root attribute {@code params_json}. They have the names of {@code entrain.conf} and obey the same
 * rules. Values that differ between neurons, and the synapses, are in {@link CaseInputs}.
 *
 * @param loops number of training loops; 0 if this is not a training case
 * @param trials number of test trials of each task; 0 if this is not a test case
 */
record CaseParameters(ExperimentConfig config, int tasks, int loops, int trials) {
  private static final String ATTRIBUTE = "params_json";
  private static final List<String> REQUIRED =
      List.of(
          "dt", "stim_on", "stim_off", "train_duration", "learn_every", "wid", "refrac", "u0_skip_time", "u0_ncells", "Ncells", "Ne", "LX",
          "K", "vre", "threshe", "threshi", "tau_meme", "tau_memi", "tau_bale", "tau_bali", "tau_plas", "penlambda", "penlamFF", "penmu",
          "benchmark", "correlation_var", "noise_model", "PCompute", "PPrecision", "PScale", "PHistory");
  private static final List<String> GLIF = List.of("b_s", "delta_thresh_s", "f_v", "delta_v", "f_j", "delta_Ij", "a_v", "b_v");
  /** Case files contain the wiring, so that the rules for the arguments of the default generators do not apply. */
  private static final Map<String, String> NO_GENERATOR = Map.of("plugin", "none");

  /** Thrown if a case needs a feature that this version does not have; the message names it. */
  static final class UnsupportedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnsupportedException(String feature) {
      super("not supported by this version: " + feature);
    }
  }

  /**
   * Reads the JSON text of a simulated case (train, test, init).
   *
   * @throws ConfigException if a key is missing, has the wrong type or breaks a rule
   * @throws UnsupportedException if the case needs a feature that this version does not have
   */
  static CaseParameters parse(String json) {
    try {
      return read(ConfigFactory.parseString(json, ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON)));
    } catch (com.typesafe.config.ConfigException e) {
      throw new ConfigException(ATTRIBUTE + ": " + e.getMessage(), e);
    } catch (ConfigException e) {
      throw new ConfigException(ATTRIBUTE + ": " + e.getMessage().replace(" (text:1)", "").replace("\n", "; "), e);
    } catch (StackOverflowError e) {
      throw new ConfigException(ATTRIBUTE + ": nested too deeply", e);
    }
  }

  private static CaseParameters read(Config json) {
    requireSupported(json);
    String cell = json.getString("cellModel").toLowerCase(Locale.ROOT);
    Map<String, Object> values =
        new HashMap<>(Map.of("seed", 0, "cell_model", cell, "static_wiring", NO_GENERATOR, "plastic_wiring", NO_GENERATOR));
    for (String key : REQUIRED) {
      ParameterKind kind = ParameterCatalog.require(key).kind();
      values.put(key, kind.numeric() || kind.canBeList() ? json.getDouble(key) : json.getString(key));
    }
    values.put("FloatPrecision", "float64"); // of the expected results
    values.put("learning", json.hasPath("learning") ? json.getString("learning") : "original");
    for (String key : GLIF) {
      if (json.hasPath(key)) {
        List<Double> numbers = numbers(json, key);
        values.put(key, numbers.size() == 1 ? numbers.getFirst() : numbers);
      }
    }
    if (json.hasPath("invtau_Ij")) {
      values.put("tau_Ij", numbers(json, "invtau_Ij").stream().map(rate -> 1 / rate).toList());
    }
    LoadedConfig loaded = ConfigLoader.parse(ConfigFactory.parseMap(values).root().render(ConfigRenderOptions.concise()), Path.of(""));
    for (Parameter parameter : loaded.parameters()) {
      String steps = parameter.key().equals("nLearn") ? "steps.nLearn" : parameter.key();
      if (steps.startsWith("steps.") && json.hasPath(steps) && !json.getString(steps).equals(parameter.value())) {
        throw new ConfigException(steps + " = " + json.getString(steps) + ": the durations give " + parameter.value());
      }
    }
    return new CaseParameters(
        loaded.experiment(),
        count("ntasks", json),
        json.hasPath("nloops") ? count("nloops", json) : 0,
        json.hasPath("ntrials") ? count("ntrials", json) : 0);
  }

  private static void requireSupported(Config json) {
    String cell = json.getString("cellModel");
    require(ParameterCatalog.require("cell_model").choices().contains(cell.toLowerCase(Locale.ROOT)), "cell model " + cell);
    String format = json.getString("PPrecision");
    require(ParameterCatalog.require("PPrecision").choices().contains(format), "PPrecision = " + format);
  }

  private static void require(boolean supported, String feature) {
    if (!supported) {
      throw new UnsupportedException(feature);
    }
  }

  private static List<Double> numbers(Config json, String key) {
    return json.getValue(key).valueType() == ConfigValueType.LIST ? json.getDoubleList(key) : List.of(json.getDouble(key));
  }

  private static int count(String key, Config json) {
    int count = json.getInt(key);
    ConfigException.requireAtLeast(1, key, count);
    return count;
  }
}

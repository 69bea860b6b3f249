package io.entrain.config.loading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.config.catalog.SimilarNames;
import io.entrain.config.expression.ValueText;
import io.entrain.config.parsing.Problems;
import io.entrain.config.parsing.Provenance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds unknown keys, and generator settings that are not blocks. */
final class KeyCheck {
  private static final List<String> BLOCK_KEYS = List.of("plugin", "args");
  private static final List<String> PLASTIC_KEYS = List.of("plugin", "args", "sign");

  private KeyCheck() {}

  /** Returns the user's settings without the invalid keys, which are recorded in {@code problems}. */
  static Config usable(Config user, Problems problems) {
    ConfigObject usable = user.root();
    for (Map.Entry<String, ConfigValue> entry : user.root().entrySet()) {
      String key = entry.getKey();
      ConfigValue value = entry.getValue();
      boolean ok = switch (key) {
        case String block when ParameterCatalog.PLUGIN_ARGUMENTS.containsValue(block) -> areArguments(key, value, problems);
        case String block when ParameterCatalog.PLUGINS.contains(block) -> isBlock(key, value, problems);
        default -> isParameter(key, value, problems);
      };
      if (!ok) {
        usable = usable.withoutKey(key);
      }
    }
    return usable.toConfig();
  }

  private static boolean isParameter(String key, ConfigValue value, Problems problems) {
    String place = Provenance.place(value.origin());
    if (key.equals("train_time")) {
      problems.add("train_time cannot be set: it is stim_off + train_duration", place);
      return false;
    }
    if (!ParameterCatalog.keys().contains(key) || key.equals(ParameterCatalog.SIGN)) {
      List<String> known = new ArrayList<>(ParameterCatalog.keys());
      known.addAll(ParameterCatalog.PLUGINS);
      known.addAll(ParameterCatalog.PLUGIN_ARGUMENTS.values());
      String name = key.replaceFirst(".*\\s", ""); // "const dt = 0.1" means dt
      String hint = known.contains(name) ? ", did you mean " + name + "?" : SimilarNames.hint(key, known);
      problems.add(key + ": unknown parameter" + hint, place);
      return false;
    }
    return true;
  }

  private static boolean isBlock(String key, ConfigValue value, Problems problems) {
    if (!(value instanceof ConfigObject block)) {
      problems.add(key, ValueText.of(value), "must be a block { plugin = ..., args { ... } }", Provenance.place(value.origin()));
      return false;
    }
    List<String> known = key.equals("plastic_wiring") ? PLASTIC_KEYS : BLOCK_KEYS;
    boolean ok = true;
    for (Map.Entry<String, ConfigValue> entry : block.entrySet()) {
      String name = key + "." + entry.getKey();
      String place = Provenance.place(entry.getValue().origin());
      ConfigValueType type = entry.getValue().valueType();
      if (!known.contains(entry.getKey())) {
        problems.add(name + ": unknown key" + SimilarNames.hint(entry.getKey(), known), place);
        ok = false;
      } else if (name.equals(ParameterCatalog.SIGN) && type != ConfigValueType.STRING) {
        problems.add(name, ValueText.of(entry.getValue()), "must be one of free, dale", place);
        ok = false;
      } else if (entry.getKey().equals("plugin") && type != ConfigValueType.STRING) {
        problems.add(name, ValueText.of(entry.getValue()), "must be a class name or the path of a .java file", place);
        ok = false;
      } else if (entry.getKey().equals("args")) {
        ok &= areArguments(name, entry.getValue(), problems);
      }
    }
    return ok;
  }

  private static boolean areArguments(String key, ConfigValue value, Problems problems) {
    if (value.valueType() != ConfigValueType.OBJECT) {
      problems.add(key, ValueText.of(value), "must be a block { name = value ... }", Provenance.place(value.origin()));
      return false;
    }
    return true;
  }
}

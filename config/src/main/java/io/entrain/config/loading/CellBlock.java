package io.entrain.config.loading;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.entrain.config.Parameter;
import io.entrain.config.catalog.SimilarNames;
import io.entrain.config.expression.ValueException;
import io.entrain.config.expression.ValueText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Checks the form and the size of the block {@code cell_model}, and remembers which of its settings is being read, for messages. */
final class CellBlock {
  static final String KEY = "cell_model";

  private static final int MAX_NAMES = 100;
  private static final int MAX_LINES = 100;
  private static final int MAX_LINE_LENGTH = 500;
  private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\d_]{0,39}");
  private static final Set<String> RESERVED = Set.of("I", "dt", "not_refractory", "and", "or");

  private final Evaluator evaluator;
  private final List<Parameter> parameters = new ArrayList<>();
  private String key = KEY;

  CellBlock(Evaluator evaluator) {
    this.evaluator = evaluator;
  }

  /** Makes a setting the one to which problems and {@link #show} refer, and returns its value. */
  ConfigValue at(String setting, ConfigValue value) {
    key = setting;
    evaluator.provenance().argument(key, value);
    return value;
  }

  /** As the other method, for an entry that the block {@code parent} must have. */
  ConfigValue at(String parent, ConfigObject block, String name) throws ValueException {
    if (!block.containsKey(name)) {
      at(parent, block);
      throw new ValueException(name + " is missing");
    }
    return at(parent + "." + name, Objects.requireNonNull(block.get(name)));
  }

  /** The present setting as a block, which may have only these keys. */
  ConfigObject block(String... known) throws ValueException {
    ConfigObject block = object();
    for (String name : new TreeMap<>(block).keySet()) {
      if (!List.of(known).contains(name)) {
        at(key, block, name);
        String hint = SimilarNames.hint(name, List.of(known));
        throw new ValueException("unknown key" + (hint.isEmpty() ? "; keys are " + String.join(", ", known) : hint));
      }
    }
    return block;
  }

  /** The present setting as a block that defines names. */
  SortedMap<String, ConfigValue> definitions() throws ValueException {
    ConfigObject block = object();
    if (block.size() > MAX_NAMES) {
      throw new ValueException("must have at most %d names, but has %d".formatted(MAX_NAMES, block.size()));
    }
    SortedMap<String, ConfigValue> definitions = new TreeMap<>(block);
    for (String name : definitions.keySet()) {
      if (!NAME.matcher(name).matches() || RESERVED.contains(name)) {
        at(key, block, name);
        throw new ValueException(
            RESERVED.contains(name)
                ? name + " is a reserved name; choose another one"
                : "a name has at most 40 letters, digits and underscores, and begins with no digit");
      }
    }
    return definitions;
  }

  private ConfigObject object() throws ValueException {
    if (!(evaluator.provenance().value(key) instanceof ConfigObject block)) {
      throw new ValueException("must be a block { name = value ... }");
    }
    return block;
  }

  /** The lines of the present setting, which is a text or a list of texts. A semicolon also ends a line, and # begins a comment. */
  List<ConfigValue> lines() throws ValueException {
    ConfigValue value = evaluator.provenance().value(key);
    List<ConfigValue> lines = new ArrayList<>();
    for (ConfigValue text : value instanceof ConfigList list ? list : List.of(value)) {
      if (!ValueText.isSingle(text)) {
        throw new ValueException("must be a text in quotes, or a list of texts");
      }
      for (String line : ValueText.of(text).replaceAll("#.*", "").split("[;\n]", -1)) {
        if (!line.isBlank()) {
          lines.add(ConfigValueFactory.fromAnyRef(line.strip()).withOrigin(text.origin()));
        }
        if (lines.size() > MAX_LINES) {
          throw new ValueException("must have at most " + MAX_LINES + " lines");
        }
      }
    }
    return lines;
  }

  /** The text of an expression or a line. */
  static String text(ConfigValue value) throws ValueException {
    if (!ValueText.isSingle(value)) {
      throw new ValueException("must be a number, or an expression in quotes");
    }
    String text = ValueText.of(value);
    if (text.length() > MAX_LINE_LENGTH) {
      throw new ValueException("must have at most %d characters, but has %d".formatted(MAX_LINE_LENGTH, text.length()));
    }
    return text;
  }

  /** Lists the present setting among the parameters, which are displayed and make up the digest. */
  void show(String value, String unit) {
    parameters.add(new Parameter(key, value.strip().replaceAll("\\s+", " "), unit, evaluator.provenance().origin(key)));
  }

  /** The parameters so far. Can be modified. */
  List<Parameter> parameters() {
    return parameters;
  }

  /** Records a problem of the present setting. */
  void report(ValueException problem) {
    if (!problem.isConsequence()) {
      String shown = evaluator.provenance().value(key) instanceof ConfigObject ? "{ ... }" : evaluator.text(key);
      evaluator.reject(key, shown, problem.getMessage());
    }
  }
}

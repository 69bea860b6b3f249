package io.entrain.config.parsing;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValueFactory;
import io.entrain.config.ConfigException;
import io.entrain.config.catalog.ArgumentCatalog;
import io.entrain.config.catalog.ParameterCatalog;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads parameter files in HOCON and merges them with the defaults. Does not check single parameters. */
public final class ParameterFile {
  private static final String DEFAULTS = "/io/entrain/config/reference-parameters.conf";
  /** A non-breaking space outside of quotes. Some keyboards produce it. */
  private static final Pattern NON_BREAKING_SPACE = Pattern.compile("[\\u00A0\\u202F](?=(?:[^\"\n]*\"[^\"\n]*\")*+[^\"\n]*+(?:\n|\\z))");
  private static final Pattern PLACE = Pattern.compile("^(?:.*?: )?\\d+: ");

  private static final Config PARSED_DEFAULTS = parseDefaults();

  private ParameterFile() {}

  static Config defaults() {
    return PARSED_DEFAULTS;
  }

  private static Config parseDefaults() {
    ConfigParseOptions options = ConfigParseOptions.defaults().setOriginDescription(Provenance.DEFAULT);
    try (Reader reader = new InputStreamReader(ParameterFile.class.getResourceAsStream(DEFAULTS), StandardCharsets.UTF_8)) {
      return ConfigFactory.parseReader(reader, options).resolve(ConfigResolveOptions.noSystem());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Reads a file of a data directory. It can include other files of the directory.
   *
   * @throws ConfigException if it cannot be read
   */
  public static Config read(Path file, Path directory) {
    if (!Files.isReadable(file)) {
      throw new ConfigException(file + ": cannot be read: permission denied");
    }
    String name = file.getFileName().toString();
    return resolved(ParameterText.read(file), name, new ConfinedIncluder(directory, List.of(file)));
  }

  /** As {@link #read}, for a string instead of a file. {@code name}: where it comes from, for messages. */
  public static Config parse(String text, String name, Path directory) {
    return resolved(text, name, new ConfinedIncluder(directory, List.of(directory.resolve(name))));
  }

  private static Config resolved(String text, String name, ConfigIncluder includer) {
    try {
      Config parsed = parse(text, name, includer);
      if (!parsed.isResolved()) {
        ParameterText.requireSmall(name, "is too large with its substitutions", (long) ResolvedLength.of(parsed.root()));
      }
      return parsed.resolve(ConfigResolveOptions.noSystem());
    } catch (com.typesafe.config.ConfigException e) {
      ConfigOrigin origin = e.origin();
      boolean here = origin != null && origin.description().startsWith(name + ": ");
      throw here ? SyntaxDiagnosis.ofLine(text, name, origin.lineNumber()) : unreadable(e);
    } catch (StackOverflowError e) {
      throw new ConfigException("the parameters cannot be read: nested too deeply", e);
    }
  }

  /**
   * Parses a string without resolving substitutions.
   *
   * @param name name of the file, for messages
   */
  public static Config parse(String text, String name, ConfigIncluder includer) {
    ConfigParseOptions options =
        ConfigParseOptions.defaults().setSyntax(ConfigSyntax.CONF).setIncluder(includer).setOriginDescription(name);
    SyntaxDiagnosis.requireNoIntegerDivision(text, name);
    try {
      return ConfigFactory.parseString(NON_BREAKING_SPACE.matcher(text).replaceAll(" "), options);
    } catch (com.typesafe.config.ConfigException.Parse e) {
      throw SyntaxDiagnosis.of(text, name);
    }
  }

  /** Whether a string without includes can be parsed. */
  static boolean isReadable(String text) {
    try {
      ConfigFactory.parseString(text, ConfigParseOptions.defaults().setSyntax(ConfigSyntax.CONF));
      return true;
    } catch (com.typesafe.config.ConfigException e) {
      return false;
    }
  }

  private static ConfigException unreadable(com.typesafe.config.ConfigException e) {
    String place = e.origin() == null ? "" : " (" + Provenance.place(e.origin()) + ")";
    return new ConfigException("the parameters cannot be read: " + PLACE.matcher(e.getMessage()).replaceFirst("") + place, e);
  }

  /** Neurons with the same inputs in shared plastic wiring. */
  private static final int DEFAULT_GROUP = 16;

  /** Defaults of TrainSpikingNet.jl, which apply if learning is {@code original}. */
  private static final Map<String, Object> ORIGINAL_DEFAULTS = Map.of("penlambda", 0.8);

  /**
   * Defaults if weights keep their sign and the user has not chosen a generator of plastic synapses: neurons have twice as many inputs,
   * because each can do less, and share them, so that this costs little.
   */
  private static final Map<String, Object> SIGNED_DEFAULTS =
      Map.of(
          "L", "round(4*sqrtK)", "plastic_wiring.plugin", ArgumentCatalog.SHARED_WIRING,
          "plastic_wiring.args.group", "max(1, min(" + DEFAULT_GROUP + ", floor(Ncells/50)))");

  /** Formats that store P in integers, with the scale that uses their whole range: P begins with at most 1/penlambda or 1/penlamFF. */
  private static final Map<String, String> SCALES_OF_INTEGERS =
      Map.of(
          "int16", "floor(" + Short.MAX_VALUE + "*min(penlambda, penlamFF))",
          "int32", "floor(" + Integer.MAX_VALUE + "*min(penlambda, penlamFF))");

  /**
   * Merges the user's settings with the defaults. Only blocks of generators are merged setting by setting. If the user chose another
   * generator, the default arguments of the block do not apply. Shared plastic wiring has those of the default wiring and one more.
   */
  public static Config overDefaults(Config user) {
    Config defaults = defaults();
    if (user.hasPath("learning") && user.getValue("learning").unwrapped().equals("original")) {
      defaults = ConfigFactory.parseMap(ORIGINAL_DEFAULTS, Provenance.DEFAULT).withFallback(defaults);
    } else if (user.hasPath("noise_model") && user.getValue("noise_model").unwrapped().equals("current")) {
      defaults = defaults.withValue("noise_in_error", ConfigValueFactory.fromAnyRef(false, Provenance.DEFAULT));
    }
    String format = user.hasPath("PPrecision") ? user.getValue("PPrecision").unwrapped().toString() : "";
    if (SCALES_OF_INTEGERS.containsKey(format)) {
      defaults = defaults.withValue("PScale", ConfigValueFactory.fromAnyRef(SCALES_OF_INTEGERS.get(format), Provenance.DEFAULT));
    }
    boolean signed = user.hasPath(ParameterCatalog.SIGN) && user.getString(ParameterCatalog.SIGN).equals("dale");
    if (signed && !user.hasPath("plastic_wiring.plugin")) {
      defaults = ConfigFactory.parseMap(SIGNED_DEFAULTS, Provenance.DEFAULT).withFallback(defaults);
    }
    for (String key : user.root().keySet()) {
      if (!ParameterCatalog.PLUGINS.contains(key)) {
        defaults = defaults.withoutPath(key);
      }
    }
    for (String block : ParameterCatalog.PLUGINS) {
      String plugin = block + ".plugin";
      if (user.hasPath(plugin) && user.getString(plugin).equals(ArgumentCatalog.SHARED_WIRING)) {
        defaults = defaults.withValue(block + ".args.group", ConfigValueFactory.fromAnyRef(DEFAULT_GROUP, "default"));
      } else if (user.hasPath(plugin) && !user.getString(plugin).equals(defaults.getString(plugin))) {
        defaults = defaults.withoutPath(block + ".args");
      }
    }
    return user.withFallback(defaults);
  }
}

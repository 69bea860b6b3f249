package io.entrain.migration;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates the parameters of TrainSpikingNet.jl, as {@code tools/export-jld2.jl} writes them: one line {@code name = value} for each,
 * with lists in brackets, and {@code cellModel_args.NAME} for the arguments of the cell model.
 */
final class OriginalParameters {
  /** Name of the exported file. */
  static final String FILE = "param.txt";

  private static final Set<String> SAME_NAME =
      Set.of(
          "PScale", "PHistory", "seed", "example_neurons", "wid", "penlambda", "penlamFF", "penmu", "learn_every", "train_duration",
          "stim_on",
          "stim_off", "u0_skip_time", "u0_ncells", "dt", "Ncells", "Ne", "tau_meme", "tau_memi", "K", "L", "LX", "Lexc", "Linh", "vre",
          "threshe", "threshi", "refrac", "tau_bale", "tau_bali", "tau_plas", "noise_model", "sig", "correlation_var", "benchmark");

  /** Names of types in Julia are capitalised. */
  private static final Set<String> LOWER_CASE = Set.of("PPrecision", "FloatPrecision", "PCompute");

  /** Derived from others, or without effect because the tables that they describe are imported. */
  private static final Pattern NOT_NEEDED =
      Pattern.compile("Nsteps|Ni|train_time|maxrate|IntPrecision|PType|rng|rng_func|gen\\w+|cellModel_\\w+\\..*");

  private static final Pattern CELL_MODEL = Pattern.compile("(?:.*/)?cellModel-(LIF|GLIF[1-5])\\.jl");
  private static final String CELL_ARGUMENTS = "cellModel_args.";
  private static final Set<String> CELL_PARAMETERS =
      Set.of("thresh", "E_l", "b_s", "delta_thresh_s", "f_v", "delta_v", "f_j", "delta_Ij", "a_v", "b_v");
  /** Inverses of constants in the original, with the names of the constants. */
  private static final Map<String, String> CELL_INVERSES = Map.of("invC_mem", "C_mem", "invR_mem", "R_mem", "invtau_Ij", "tau_Ij");

  private final Path file;
  private final Map<String, String> values = new TreeMap<>();
  private final List<String> notes = new ArrayList<>();

  private OriginalParameters(Path file, Properties properties) {
    this.file = file;
    properties.stringPropertyNames().forEach(name -> values.put(name, properties.getProperty(name).strip()));
  }

  /**
   * Reads the exported parameters of a directory.
   *
   * @throws ConfigException if there are none
   */
  static OriginalParameters read(Path directory) {
    Path file = directory.resolve(FILE);
    if (!Files.exists(file)) {
      throw new ConfigException(
          directory + ": there is no " + FILE
              + " with the parameters; convert the directory with tools/export-jld2.jl, and import the result, or"
              + " write entrain.conf in the new directory yourself");
    }
    try (Reader reader = Files.newBufferedReader(file)) {
      Properties properties = new Properties();
      properties.load(reader);
      return new OriginalParameters(file, properties);
    } catch (IOException | IllegalArgumentException e) {
      throw new DataFileException(file, "cannot be read", IoFailures.rootCause(e), e);
    }
  }

  /**
   * The text of {@code entrain.conf}.
   *
   * @throws ConfigException if the network cannot be simulated with these parameters
   */
  String translate() {
    StringBuilder text = new StringBuilder("# Translated from " + file.toString().replace('\n', ' ') + "\n");
    values.forEach((name, value) -> {
      if (SAME_NAME.contains(name)) {
        add(text, name, value);
      } else if (LOWER_CASE.contains(name)) {
        add(text, name, value.toLowerCase(Locale.ROOT));
      } else if (name.equals("X_bal")) {
        addExternalInput(text, numbers(name));
      } else if (name.equals("cellModel_file")) {
        addCellModel(text, value);
      } else if (!NOT_NEEDED.matcher(name).matches() && !isTaskInTurn(name, value)) {
        notes.add(name + " = " + (value.length() > 60 ? value.substring(0, 60) + "..." : value) + ": was not translated");
      }
    });
    return text.toString();
  }

  /** Parameters that have no counterpart, one line each; complete after {@link #translate}. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  private static void add(StringBuilder text, String name, String value) {
    if (!value.equals("nothing")) {
      text.append(name).append(" = ").append(value).append('\n');
    }
  }

  private static boolean isTaskInTurn(String name, String value) {
    return name.startsWith("choose_task") && value.contains("%");
  }

  /** The original has a value for each neuron, here there is one for each population. */
  private void addExternalInput(StringBuilder text, double[] input) {
    int excitatory = (int) numbers("Ne")[0];
    boolean uniform = input.length > excitatory;
    for (int neuron = 0; uniform && neuron < input.length; neuron++) {
      uniform = input[neuron] == input[neuron < excitatory ? 0 : excitatory];
    }
    if (!uniform) {
      throw new ConfigException(file + ": X_bal: must be the same for all excitatory and for all inhibitory neurons");
    }
    text.append("X_bale = ").append(input[0]).append("\nX_bali = ").append(input[excitatory]).append('\n');
  }

  private void addCellModel(StringBuilder text, String model) {
    Matcher known = CELL_MODEL.matcher(model);
    if (!known.matches()) {
      throw new ConfigException(
          file + ": cellModel_file = " + model
              + ": is your own cell model; write it in Java (docs/plugins.md), and name it in entrain.conf in the"
              + " new directory, together with all other parameters");
    }
    text.append("cell_model = ").append(known.group(1).toLowerCase(Locale.ROOT)).append('\n');
    if (known.group(1).equals("LIF")) {
      return;
    }
    values.forEach((name, value) -> {
      String argument = name.startsWith(CELL_ARGUMENTS) ? name.substring(CELL_ARGUMENTS.length()) : "";
      if (CELL_PARAMETERS.contains(argument)) {
        add(text, argument, value);
      } else if (CELL_INVERSES.containsKey(argument)) {
        String inverses = Arrays.stream(numbers(name)).mapToObj(number -> String.valueOf(1 / number)).collect(Collectors.joining(", "));
        add(text, CELL_INVERSES.get(argument), value.startsWith("[") ? "[" + inverses + "]" : inverses);
      }
    });
  }

  private double[] numbers(String name) {
    String value = values.getOrDefault(name, "");
    try {
      return Arrays.stream(value.replaceAll("[\\[\\]]", "").split(",")).mapToDouble(Double::parseDouble).toArray();
    } catch (NumberFormatException e) {
      throw new ConfigException(file + ": " + name + " = " + value + ": must be a number, or a list of numbers", e);
    }
  }
}

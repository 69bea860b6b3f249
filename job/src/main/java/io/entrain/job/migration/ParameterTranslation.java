package io.entrain.job.migration;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the evaluated parameters of TrainSpikingNet.jl. Each one is translated, has no effect, or is named. */
final class ParameterTranslation {
  private static final Set<String> SAME_NAME =
      Set.of(
          "PScale", "PHistory", "PCompute", "seed", "example_neurons", "wid", "penlambda", "penlamFF", "penmu", "learn_every", "g",
          "train_duration", "stim_on", "stim_off", "u0_skip_time", "u0_ncells", "dt", "Ncells", "Ne", "tau_meme", "tau_memi", "K", "L",
          "LX",
          "Lexc", "Linh", "vre", "threshe", "threshi", "refrac", "tau_bale", "tau_bali", "tau_plas", "noise_model", "sig",
          "correlation_var", "benchmark");
  /** Names of types in Julia are capitalised. */
  private static final Set<String> TYPES = Set.of("PPrecision", "FloatPrecision");
  /** Without effect, or translated together with others. */
  private static final Pattern ACCOUNTED_FOR =
      Pattern.compile("Nsteps|Ni|train_time|X_bal|maxrate|IntPrecision|PType|rng|rng_func|choose_task\\w*|(gen|cellModel_).*");

  /** The original does not save L itself. */
  private static final String PLASTIC_INPUTS = "genPlasticWeights_args.Lexc";

  private static final String ORDER = "choose_task_func";
  /** The default order of tasks without blanks, comments and blocks; a syntax tree is printed with all parentheses. */
  private static final Pattern IN_TURN = Pattern.compile("\\((\\w+),(\\w+)\\)->\\(?(?:\\1%\\2|\\(\\1%\\2\\)|mod\\(\\1,\\2\\))\\+1\\)?");
  private static final Pattern RANDOM = Pattern.compile("\\(\\w+,(\\w+)\\)->rand\\((?:\\w+,)?\\(?1:\\1\\)?\\)");

  /**
   * A generator of TrainSpikingNet.jl.
   *
   * @param prefix beginning of the names of its parameters
   * @param file its default
   * @param block its counterpart
   * @param arguments the counterparts of the arguments of the default, as pairs {@code name=counterpart} or as a name that stays
   */
  private record Generator(String prefix, String file, String block, String arguments) {}

  private static final List<Generator> GENERATORS = List.of(
      new Generator("genStaticWeights", "erdos-renyi", "static_wiring", "jee jie jei jii"),
      new Generator("genPlasticWeights", "erdos-renyi", "plastic_wiring", "Lexc Linh frac wpee wpie wpei wpii"),
      new Generator("genXStim", "ornstein-uhlenbeck", "stimulus", "mu b sig"),
      new Generator("genUTarget", "sinusoids", "targets", "Amp period biasType mu_ou_bias=mu b_ou_bias=b sig_ou_bias=sig"),
      new Generator("genRateX", "ornstein-uhlenbeck", "feedforward_rates", "mu bou=b sig"));

  private final OriginalParameters parameters;
  private final Translation translation;

  private ParameterTranslation(OriginalParameters parameters) {
    this.parameters = parameters;
    translation = new Translation(parameters.file(), parameters.version());
  }

  /** {@code initialised}: whether the tables that the generators have made are imported, so that these are not needed. */
  static Translation of(OriginalParameters parameters, boolean initialised) {
    ParameterTranslation all = new ParameterTranslation(parameters);
    parameters.values().forEach(all::translate);
    all.translateTimes();
    all.translateInputs();
    all.translateOrder();
    new CellTranslation(parameters, all.translation).translate();
    if (!initialised) {
      all.translateGenerators();
    } else if (all.isDefault(GENERATORS.get(1))) {
      Stream.of("Lexc", "Linh").forEach(name -> all.copy("genPlasticWeights_args." + name, name));
    }
    if (all.isDefault(GENERATORS.get(1)) && all.has(PLASTIC_INPUTS)) {
      all.translation.set("L", parameters.require(PLASTIC_INPUTS).map(inputs -> Math.max(1, inputs)).written());
    }
    return all.translation;
  }

  private void translate(String name, OriginalValue value) {
    if (SAME_NAME.contains(name)) {
      translation.set(name, value.written());
    } else if (TYPES.contains(name)) {
      translation.set(name, value.written().toLowerCase(Locale.ROOT));
    } else if (!ACCOUNTED_FOR.matcher(name).matches()) {
      translation.note(parameters.describe(name) + ": was not translated");
    }
  }

  private boolean has(String name) {
    return parameters.values().containsKey(name);
  }

  /** The original simulates {@code Nsteps} steps and learns until {@code train_time}, whatever {@code train_duration} is. */
  private void translateTimes() {
    if (has("train_time") && has("train_duration")) {
      double dt = parameters.number("dt");
      double duration = parameters.number("train_time") - parameters.number("stim_off");
      if (Math.abs(duration - parameters.number("train_duration")) > dt / 2) {
        translation.set("train_duration", OriginalValue.of(duration).written());
      }
      if (has("Nsteps") && parameters.number("Nsteps") != Math.rint(parameters.number("train_time") / dt)) {
        translation.stop(
            parameters.describe("Nsteps") + ": differs from train_time / dt, but trials end when learning does",
            "train_duration = " + OriginalValue.of(duration).written());
      }
    }
    if (has("tau_meme") && parameters.require("tau_meme").unit().toMilliseconds(1) != 1) {
      translation.stop(
          "tau_meme: is not in ms, so spike traces, P and the penalties have another scale, which cannot be converted", "penlambda = 0.8");
    }
    if (has("u0_ncells") && parameters.number("u0_ncells") > parameters.number("Ncells")) {
      copy("Ncells", "u0_ncells");
    }
  }

  private void translateInputs() {
    if (has("X_bal")) {
      parameters.ofPopulations("X_bal").ifPresentOrElse(both -> {
        translation.set("X_bale", OriginalValue.of(both[0]).written());
        translation.set("X_bali", OriginalValue.of(both[1]).written());
      }, () -> Stream.of("X_bale", "X_bali").forEach(
          key -> translation.stop("X_bal: must be the same for all excitatory and for all inhibitory neurons", key + " = 1.5")));
    }
    // Noise is a plain number, which is added in the unit of the potential or of the current.
    String noisy = parameters.text("noise_model").equals("current") ? "g" : "vre";
    if (has("sig") && has(noisy)) {
      translation.set("sig", parameters.require("sig").map(parameters.require(noisy).unit()::toMilliseconds).written());
    }
  }

  /** Whether the tasks were trained one after the other. */
  static boolean isInTurn(OriginalParameters parameters) {
    return IN_TURN.matcher(order(parameters)).matches();
  }

  private static String order(OriginalParameters parameters) {
    return parameters.text(ORDER).replaceAll("#=.*?=#|\\bbegin\\b|\\bend\\b|\\s", "");
  }

  private void translateOrder() {
    if (RANDOM.matcher(order(parameters)).matches()) {
      translation.set("choose_task", "random");
    } else if (has(ORDER) && !isInTurn(parameters)) {
      translation.stop(parameters.describe(ORDER) + ": is your own order of conditions (docs/how-to/plugins.md)", "choose_task = in_turn");
    }
  }

  private boolean isDefault(Generator generator) {
    return parameters.text(generator.prefix + "_file").endsWith(generator.prefix + "-" + generator.file + ".jl");
  }

  private void translateGenerators() {
    if (parameters.file().endsWith(ExportedParameters.FILE)) {
      translation.note("the export has no arguments of the generators, so they have their defaults");
    }
    for (Generator generator : GENERATORS) {
      String file = generator.prefix + "_file";
      if (isDefault(generator)) {
        for (String argument : generator.arguments.split(" ", -1)) {
          String key = argument.replaceFirst(".*=", "");
          copy(
              generator.prefix + "_args." + argument.replaceFirst("=.*", ""),
              generator.block.endsWith("wiring") ? key : generator.block + ".args." + key);
        }
      } else if (has(file)) {
        translation.stop(
            parameters.describe(file) + ": is your own generator, and has not run yet (docs/how-to/plugins.md)",
            generator.block + ".plugin = Mine.java");
      }
    }
    copy("genPlasticWeights_args.wpX", "wpX");
    if (has("genRateX_args.wid")) {
      translation
          .set("feedforward_rates.args.wid", OriginalValue.of(parameters.number("genRateX_args.wid") * parameters.number("dt")).written());
    }
  }

  /** Static weights are infinite if there are no static synapses. */
  private void copy(String name, String key) {
    if (has(name) && Arrays.stream(parameters.require(name).numbers()).allMatch(Double::isFinite)) {
      translation.set(key, parameters.require(name).written());
    }
  }
}

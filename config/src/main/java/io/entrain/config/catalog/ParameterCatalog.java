package io.entrain.config.catalog;

import static io.entrain.config.catalog.Limit.AT_LEAST_ONE;
import static io.entrain.config.catalog.Limit.FRACTION;
import static io.entrain.config.catalog.Limit.NOT_NEGATIVE;
import static io.entrain.config.catalog.Limit.POSITIVE;
import static io.entrain.config.catalog.ParameterKind.BOOLEAN;
import static io.entrain.config.catalog.ParameterKind.CHARGE;
import static io.entrain.config.catalog.ParameterKind.CHOICE;
import static io.entrain.config.catalog.ParameterKind.CHOICE_OR_PLUGIN;
import static io.entrain.config.catalog.ParameterKind.FREQUENCY;
import static io.entrain.config.catalog.ParameterKind.INTEGER;
import static io.entrain.config.catalog.ParameterKind.NUMBER;
import static io.entrain.config.catalog.ParameterKind.NUMBER_PER_CURRENT;
import static io.entrain.config.catalog.ParameterKind.NUMBER_PER_NEURON;
import static io.entrain.config.catalog.ParameterKind.RATE_PER_NEURON;
import static io.entrain.config.catalog.ParameterKind.SEED;
import static io.entrain.config.catalog.ParameterKind.TIME;
import static io.entrain.config.catalog.ParameterKind.TIME_PER_CURRENT;
import static io.entrain.config.catalog.ParameterKind.TIME_PER_NEURON;

import io.entrain.config.CellKind;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.FeedForwardFiring;
import io.entrain.config.FeedForwardTraces;
import io.entrain.config.LearningRule;
import io.entrain.config.NoiseGenerator;
import io.entrain.config.NoiseModel;
import io.entrain.config.Precision;
import io.entrain.config.TaskOrder;
import io.entrain.config.WeightSign;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All parameters, their types and limits. Their defaults and descriptions are in {@code reference-parameters.conf}. */
public final class ParameterCatalog {
  /** Blocks that configure a generator. */
  public static final List<String> PLUGINS = List.of("static_wiring", "plastic_wiring", "stimulus", "targets", "feedforward_rates");

  /** The parameter that is written in the block of a generator, because it holds for all generators of plastic synapses. */
  public static final String SIGN = "plastic_wiring.sign";

  /** Parameters that can name a plugin, and the block with its arguments. */
  public static final Map<String, String> PLUGIN_ARGUMENTS = Map.of("cell_model", "cell_args", "choose_task", "task_args");

  private static final String FEW_DIGITS = "has too few digits to integrate potentials in small time steps";
  private static final String COARSE = "is too coarse: the changes of P would be rounded to zero, and nothing would be learned";
  private static final Set<String> WITHOUT_EFFECT = Set.of("example_neurons", "maxrate");
  private static final Map<String, ParameterSpec> SPECS = new LinkedHashMap<>();

  static {
    add("seed", SEED);
    add("dt", TIME, POSITIVE);
    add("train_duration", TIME, POSITIVE);
    add("stim_on", TIME, NOT_NEGATIVE);
    add("stim_off", TIME, NOT_NEGATIVE);
    add("lead_in", TIME, NOT_NEGATIVE);
    add("feedforward_every", TIME, NOT_NEGATIVE);
    add("train_time", TIME);
    add("u0_skip_time", TIME, NOT_NEGATIVE);
    add("wid", TIME, NOT_NEGATIVE);
    add("refrac", TIME, NOT_NEGATIVE);
    add("learn_every", TIME, POSITIVE);
    add("synaptic_delay", TIME, NOT_NEGATIVE);
    add("tau_bale", TIME, POSITIVE);
    add("tau_bali", TIME, POSITIVE);
    add("tau_meme", TIME, POSITIVE);
    add("tau_memi", TIME, POSITIVE);
    add("PHistory", TIME);
    add("Ncells", INTEGER, AT_LEAST_ONE);
    add("Ne", INTEGER, NOT_NEGATIVE);
    add("Ni", INTEGER, NOT_NEGATIVE);
    add("K", INTEGER, NOT_NEGATIVE);
    add("L", INTEGER, NOT_NEGATIVE);
    add("Lexc", INTEGER, NOT_NEGATIVE);
    add("Linh", INTEGER, NOT_NEGATIVE);
    add("LX", INTEGER, NOT_NEGATIVE);
    add("u0_ncells", INTEGER, AT_LEAST_ONE);
    add("example_neurons", INTEGER, AT_LEAST_ONE);
    add("PScale", INTEGER);
    add("guided_loops", INTEGER, NOT_NEGATIVE);
    add("sweep_parts", INTEGER, NOT_NEGATIVE);
    add("vre", NUMBER);
    add("threshe", NUMBER);
    add("threshi", NUMBER);
    add("pree", NUMBER, FRACTION);
    add("prie", NUMBER, FRACTION);
    add("prei", NUMBER, FRACTION);
    add("prii", NUMBER, FRACTION);
    add("sqrtK", NUMBER);
    add("g", NUMBER);
    add("je", CHARGE);
    add("ji", CHARGE);
    add("jee", CHARGE);
    add("jie", CHARGE);
    add("jei", CHARGE);
    add("jii", CHARGE);
    add("wpee", CHARGE);
    add("wpie", CHARGE);
    add("wpei", CHARGE);
    add("wpii", CHARGE);
    add("weight_bound", CHARGE, NOT_NEGATIVE);
    add("jx", NUMBER);
    add("X_bale", NUMBER);
    add("X_bali", NUMBER);
    add("penlambda", NUMBER, POSITIVE);
    add("penlamFF", NUMBER, POSITIVE);
    add("penmu", NUMBER, NOT_NEGATIVE);
    add("wpscale", NUMBER);
    add("wpX", NUMBER, NOT_NEGATIVE);
    add("frac", NUMBER, FRACTION);
    add("guidance", NUMBER, FRACTION);
    add("maxrate", FREQUENCY, POSITIVE);
    add("tau_plas", TIME_PER_NEURON);
    add("C_mem", TIME_PER_NEURON);
    add("b_s", RATE_PER_NEURON);
    add("b_v", RATE_PER_NEURON);
    add("sig", NUMBER_PER_NEURON);
    add("thresh", NUMBER_PER_NEURON);
    add("R_mem", NUMBER_PER_NEURON);
    add("E_l", NUMBER_PER_NEURON);
    add("delta_thresh_s", NUMBER_PER_NEURON);
    add("f_v", NUMBER_PER_NEURON);
    add("delta_v", NUMBER_PER_NEURON);
    add("a_v", NUMBER_PER_NEURON);
    add("tau_Ij", TIME_PER_CURRENT);
    add("f_j", NUMBER_PER_CURRENT);
    add("delta_Ij", NUMBER_PER_CURRENT);
    add("benchmark", BOOLEAN);
    add("noise_in_error", BOOLEAN);
    choice("correlation_var", List.of("automatic", "utotal", "uplastic"), Map.of());
    choice("learning", names(LearningRule.class), Map.of());
    choice("feedforward_firing", names(FeedForwardFiring.class), Map.of());
    choice("feedforward_traces", names(FeedForwardTraces.class), Map.of());
    choice(SIGN, names(WeightSign.class), Map.of());
    choice("noise_model", names(NoiseModel.class), Map.of());
    choice("noise_generator", names(NoiseGenerator.class), Map.of());
    SPECS.put("cell_model", new ParameterSpec("cell_model", CHOICE_OR_PLUGIN, Limit.NONE, names(CellKind.class), Map.of()));
    SPECS.put("choose_task", new ParameterSpec("choose_task", CHOICE_OR_PLUGIN, Limit.NONE, names(TaskOrder.BuiltIn.class), Map.of()));
    choice("FloatPrecision", names(Precision.class), Map.of("float16", FEW_DIGITS, "bfloat16", FEW_DIGITS));
    choice("PPrecision", names(CovarianceFormat.class), Map.of("bfloat16", COARSE, "int8", COARSE));
    choice("PType", List.of("symmetric", "array", "packed"), Map.of());
    choice("PCompute", List.of("fast", "rows", "small"), Map.of());
  }

  private ParameterCatalog() {}

  /** Type and allowed values of a parameter that exists. */
  public static ParameterSpec require(String key) {
    return Objects.requireNonNull(SPECS.get(key), key);
  }

  /** Type and allowed values of the parameter {@code key}; null if there is no such parameter. */
  public static @Nullable ParameterSpec get(String key) {
    return SPECS.get(key);
  }

  public static Collection<ParameterSpec> all() {
    return SPECS.values();
  }

  public static Set<String> keys() {
    return SPECS.keySet();
  }

  /** Whether the parameter can change results. */
  public static boolean hasEffect(String key) {
    return !WITHOUT_EFFECT.contains(key);
  }

  private static void add(String key, ParameterKind kind) {
    add(key, kind, Limit.NONE);
  }

  private static void add(String key, ParameterKind kind, Limit limit) {
    SPECS.put(key, new ParameterSpec(key, kind, limit, List.of(), Map.of()));
  }

  /** How a user writes the constants. */
  private static List<String> names(Class<? extends Enum<?>> type) {
    return Stream.of(type.getEnumConstants()).map(constant -> constant.name().toLowerCase(Locale.ROOT)).toList();
  }

  private static void choice(String key, List<String> choices, Map<String, String> refused) {
    SPECS.put(key, new ParameterSpec(key, CHOICE, Limit.NONE, choices, refused));
  }
}

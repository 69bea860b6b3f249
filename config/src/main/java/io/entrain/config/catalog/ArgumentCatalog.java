package io.entrain.config.catalog;

import static io.entrain.config.catalog.ParameterKind.CHARGE;
import static io.entrain.config.catalog.ParameterKind.CHOICE;
import static io.entrain.config.catalog.ParameterKind.DIFFUSION;
import static io.entrain.config.catalog.ParameterKind.FREQUENCY;
import static io.entrain.config.catalog.ParameterKind.INTEGER;
import static io.entrain.config.catalog.ParameterKind.NUMBER;
import static io.entrain.config.catalog.ParameterKind.RATE;
import static io.entrain.config.catalog.ParameterKind.TIME;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Names and types of the arguments of the built-in generators. Arguments of user plugins are not listed. */
public final class ArgumentCatalog {
  public static final String STATIC_WIRING = "io.entrain.network.FixedOutDegreeStaticWiring";
  public static final String PLASTIC_WIRING = "io.entrain.network.MostActivePlasticWiring";
  public static final String SHARED_WIRING = "io.entrain.network.SharedPlasticWiring";
  public static final String STIMULUS = "io.entrain.input.OrnsteinUhlenbeckStimulus";
  public static final String TARGETS = "io.entrain.input.SinusoidTargets";
  public static final String FEED_FORWARD_RATES = "io.entrain.input.OrnsteinUhlenbeckRates";

  private static final Map<String, Map<String, ParameterSpec>> ARGUMENTS =
      Map.of(
          STATIC_WIRING,
          specs(Map.of("K", INTEGER, "jee", CHARGE, "jie", CHARGE, "jei", CHARGE, "jii", CHARGE)),
          PLASTIC_WIRING,
          specs(
              Map.of(
                  "Lexc", INTEGER, "Linh", INTEGER, "frac", NUMBER, "wpee", CHARGE, "wpie", CHARGE, "wpei", CHARGE, "wpii", CHARGE)),
          SHARED_WIRING,
          specs(
              Map.of(
                  "group", INTEGER, "Lexc", INTEGER, "Linh", INTEGER, "frac", NUMBER, "wpee", CHARGE, "wpie", CHARGE, "wpei", CHARGE,
                  "wpii",
                  CHARGE)),
          STIMULUS,
          specs(Map.of("mu", NUMBER, "b", RATE, "sig", DIFFUSION)),
          TARGETS,
          specs(Map.of("Amp", NUMBER, "period", TIME, "biasType", CHOICE, "mu", NUMBER, "b", RATE, "sig", DIFFUSION)),
          FEED_FORWARD_RATES,
          specs(Map.of("mu", FREQUENCY, "b", RATE, "sig", DIFFUSION, "wid", TIME, "tasks", INTEGER)));

  private ArgumentCatalog() {}

  /** Arguments of a generator by name; null if the generator is not built in. */
  public static @Nullable Map<String, ParameterSpec> of(String plugin) {
    return ARGUMENTS.get(plugin);
  }

  private static Map<String, ParameterSpec> specs(Map<String, ParameterKind> kinds) {
    Map<String, ParameterSpec> specs = new LinkedHashMap<>();
    kinds.forEach((name, kind) -> specs.put(name, new ParameterSpec(name, kind, Limit.NONE, choices(name), Map.of())));
    return specs;
  }

  private static List<String> choices(String name) {
    return name.equals("biasType") ? List.of("zero", "ou", "ramping") : List.of();
  }
}

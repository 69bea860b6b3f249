package io.entrain.config.loading;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.catalog.ArgumentCatalog;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.config.expression.ValueText;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Rules for population sizes, numbers of inputs and weights, and for the arguments of built-in generators. */
final class NetworkRules {
  /** The covariances of 16 neurons share an array, whose length is an {@code int}. */
  private static final int MAX_PLASTIC_INPUTS = 16_383;

  private final Requirements requirements;

  NetworkRules(Requirements requirements) {
    this.requirements = requirements;
  }

  /** Records each broken rule. */
  void check(ExperimentConfig experiment) {
    populations();
    if (experiment.generators().staticWiring().plugin().equals(ArgumentCatalog.STATIC_WIRING)) {
      probabilities();
      staticWiring(experiment.dynamics().synapses().k(), arguments("static_wiring", experiment.generators().staticWiring()));
    }
    if (List.of(ArgumentCatalog.PLASTIC_WIRING, ArgumentCatalog.SHARED_WIRING).contains(experiment.generators().plasticWiring().plugin())) {
      plasticWiring(experiment.population(), experiment.generators().plasticWiring());
      if (experiment.numerics().covariance() instanceof CovarianceConfig.Stored) {
        plasticInputs(experiment.generators().plasticWiring());
      }
    }
    if (experiment.generators().stimulus().plugin().equals(ArgumentCatalog.STIMULUS)) {
      noisePath(arguments("stimulus", experiment.generators().stimulus()));
    }
    if (experiment.generators().targets().plugin().equals(ArgumentCatalog.TARGETS)) {
      noisePath(arguments("targets", experiment.generators().targets()));
      arguments("targets", experiment.generators().targets()).require("period", period -> period > 0, "must be positive");
      arguments("targets", experiment.generators().targets()).requireFinite("Amp");
    }
    if (value("LX") > 0 && experiment.generators().feedForwardRates().plugin().equals(ArgumentCatalog.FEED_FORWARD_RATES)) {
      feedForwardRates(arguments("feedforward_rates", experiment.generators().feedForwardRates()));
    }
  }

  private void feedForwardRates(ArgumentRequirements rates) {
    noisePath(rates);
    rates.require("mu", mean -> mean >= 0, "must not be negative");
    rates.require("wid", width -> width >= 0, "must not be negative");
  }

  private void populations() {
    if (requirements.valid("Ncells", "Ne", "Ni")) {
      double sum = value("Ne") + value("Ni");
      String key = requirements.isDefault("Ni") ? "Ne" : "Ni";
      String rule = "Ne + Ni must be Ncells = %s, but is %s".formatted(plain(value("Ncells")), plain(sum));
      requirements.require(sum == value("Ncells"), key, rule);
    }
  }

  private void probabilities() {
    String one = "must be pree = %s, because the default static wiring has a single connection probability".formatted(plain(value("pree")));
    for (String key : List.of("prie", "prei", "prii")) {
      requirements.require(!requirements.valid("pree") || value(key) == value("pree"), key, one);
    }
  }

  private void staticWiring(int k, ArgumentRequirements wiring) {
    if (!requirements.valid("K", "Ncells")) {
      return;
    }
    double others = value("Ncells") - 1;
    requirements.require(2L * k <= others, "K", "too large: each neuron connects to 2 K others, and there are only " + plain(others));
    wiring.require("K", value -> value == k, "must be K = " + k);
    if (k > 0) {
      wiring.requireFinite("jee", "jie", "jei", "jii");
    }
  }

  private void plasticWiring(PopulationConfig population, PluginConfig plugin) {
    ArgumentRequirements wiring = arguments("plastic_wiring", plugin);
    wiring.require("frac", share -> share >= 0 && share <= 1, "must be between 0 and 1");
    if (plugin.args().get("frac") instanceof Double share && requirements.valid("Ncells", "Ne")) {
      inputs("Lexc", Math.rint(share * population.excitatory()), "excitatory", wiring);
      inputs("Linh", Math.rint(share * population.inhibitory()), "inhibitory", wiring);
    }
    wiring.require("group", size -> size >= 1 && size == Math.rint(size), "must be a whole number above 0");
    initialWeights("Lexc", plugin, wiring, "wpee", "wpie");
    initialWeights("Linh", plugin, wiring, "wpei", "wpii");
  }

  private void plasticInputs(PluginConfig wiring) {
    double inputs = number(wiring, "Lexc") + number(wiring, "Linh") + value("LX");
    String key = Stream.of("L", "Lexc", "Linh", "LX").filter(name -> ParameterCatalog.get(name) != null && !requirements.isDefault(name))
        .max(Comparator.comparingDouble(this::value)).orElse("L");
    String rule = "too large: a neuron would have Lexc + Linh + LX = %s plastic inputs, and can have at most %d";
    requirements.require(!(inputs > MAX_PLASTIC_INPUTS), key, rule.formatted(plain(inputs), MAX_PLASTIC_INPUTS));
  }

  private void initialWeights(String inputs, PluginConfig plugin, ArgumentRequirements wiring, String... weights) {
    if (number(plugin, inputs) > 0) {
      boolean divided = Stream.of(weights).anyMatch(weight -> Double.isInfinite(number(plugin, weight)));
      String rule = "must be above 0, because %s is and the default weights are divided by the square root of L".formatted(inputs);
      requirements.require(value("L") != 0 || !divided, "L", rule);
      wiring.requireFinite(weights);
    }
  }

  private static void inputs(String name, double candidates, String population, ArgumentRequirements wiring) {
    wiring.require(name, count -> count >= 0 && count == Math.rint(count), "must be a whole number, and not negative");
    String rule = "must be at most %s, the number of %s candidates".formatted(plain(candidates), population);
    wiring.require(name, count -> count <= candidates, rule);
  }

  private void noisePath(ArgumentRequirements path) {
    double dt = value("dt");
    path.require("b", rate -> rate >= 0, "must not be negative");
    path.require("b", rate -> !(rate * dt >= 2), "must be below 2/dt = " + plain(2 / dt) + "/ms; otherwise the process diverges");
    path.require("sig", strength -> strength >= 0, "must not be negative");
    path.requireFinite("mu", "sig");
  }

  private ArgumentRequirements arguments(String block, PluginConfig plugin) {
    return new ArgumentRequirements(requirements, block, plugin);
  }

  private static double number(PluginConfig plugin, String name) {
    return plugin.args().get(name) instanceof Double value ? value : Double.NaN;
  }

  private double value(String key) {
    return requirements.value(key);
  }

  private static String plain(double value) {
    return ValueText.plain(value);
  }
}

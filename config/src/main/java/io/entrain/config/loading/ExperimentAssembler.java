package io.entrain.config.loading;

import com.typesafe.config.Config;
import io.entrain.config.BoundsConfig;
import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.ExperimentConfig.Dynamics;
import io.entrain.config.ExperimentConfig.Generators;
import io.entrain.config.ExperimentConfig.Samples;
import io.entrain.config.FeedForwardFiring;
import io.entrain.config.FeedForwardTraces;
import io.entrain.config.GuidanceConfig;
import io.entrain.config.LearningConfig;
import io.entrain.config.LearningRule;
import io.entrain.config.NeuronValues;
import io.entrain.config.NoiseConfig;
import io.entrain.config.NoiseGenerator;
import io.entrain.config.NoiseModel;
import io.entrain.config.NumericsConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.Precision;
import io.entrain.config.SynapseConfig;
import io.entrain.config.SynapticCurrent;
import io.entrain.config.TaskOrder;
import io.entrain.config.TimeConfig;
import io.entrain.config.WeightSign;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.config.parsing.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Builds the {@link ExperimentConfig} from evaluated parameters. */
final class ExperimentAssembler {
  private final Evaluator evaluator;
  private final CellReader cell;
  private final Shown<NeuronValues> tauPlas;
  private final Shown<NeuronValues> sig;
  private final Shown<Optional<PluginConfig>> taskOrder;
  private final Shown<PluginConfig> staticWiring;
  private final Shown<PluginConfig> plasticWiring;
  private final Shown<PluginConfig> stimulus;
  private final Shown<PluginConfig> targets;
  private final Shown<PluginConfig> feedForwardRates;

  /** Reads the parameters that are more than a single number. Problems are recorded. */
  ExperimentAssembler(Config config, Evaluator evaluator, Problems problems, Path directory) {
    this.evaluator = evaluator;
    PerNeuronReader perNeuron = new PerNeuronReader(evaluator, directory);
    PluginReader plugins = new PluginReader(config, evaluator, problems, directory);
    int neurons = integer("Ncells");
    cell = new CellReader(evaluator, perNeuron, plugins, neurons);
    tauPlas = perNeuron.read("tau_plas", neurons);
    sig = perNeuron.read("sig", neurons);
    taskOrder = plugins.choice("choose_task");
    staticWiring = plugins.read("static_wiring");
    plasticWiring = plugins.read("plastic_wiring");
    stimulus = plugins.read("stimulus");
    targets = plugins.read("targets");
    feedForwardRates = plugins.read("feedforward_rates");
  }

  /** The experiment. Parts with problems have arbitrary values. */
  ExperimentConfig experiment(long seed, String digest) {
    int neurons = integer("Ncells");
    return new ExperimentConfig(
        time(),
        new PopulationConfig(neurons, Math.min(integer("Ne"), PopulationConfig.MAX_NEURONS), integer("LX")),
        new Dynamics(cell.cell(), synapses(), noise(sig.value()), learning()),
        new NumericsConfig(evaluator.choice("FloatPrecision", Precision.class), covariance(), evaluator.text("PCompute").equals("rows")),
        new Generators(staticWiring.value(), plasticWiring.value(), stimulus.value(), targets.value(), feedForwardRates.value()),
        new Samples(Math.min(integer("u0_ncells"), neurons), Math.min(integer("example_neurons"), neurons)),
        seed,
        digest);
  }

  /** All parameters but the seed, for display. Without the durations in steps. */
  ParameterTable table(ExperimentConfig experiment) {
    return new ParameterTable(evaluator)
        .parameters(experiment)
        .add(cell.parameters())
        .add(tauPlas.parameters())
        .add(sig.parameters())
        .add(taskOrder.parameters())
        .add(staticWiring.parameters())
        .add(plasticWiring.parameters())
        .add(stimulus.parameters())
        .add(targets.parameters())
        .add(integer("LX") > 0 ? feedForwardRates.parameters() : List.of());
  }

  private TimeConfig time() {
    return new TimeConfig(
        number("dt"),
        number("stim_on"),
        number("stim_off"),
        number("train_duration"),
        number("learn_every"),
        number("wid"),
        number("u0_skip_time"),
        number("synaptic_delay"),
        number("lead_in"),
        number("feedforward_every"));
  }

  private SynapseConfig synapses() {
    return new SynapseConfig(
        number("tau_bale"), number("tau_bali"), tauPlas.value(), integer("K"), number("X_bale"), number("X_bali"), number("wpX"));
  }

  private NoiseConfig noise(NeuronValues sig) {
    return new NoiseConfig(
        evaluator.choice("noise_model", NoiseModel.class), sig, evaluator.choice("noise_generator", NoiseGenerator.class));
  }

  private LearningConfig learning() {
    return new LearningConfig(
        number("penlambda"), number("penlamFF"), number("penmu"), evaluator.text("benchmark").equals("true"), correlatedCurrent(),
        taskOrder.value().<TaskOrder>map(TaskOrder.Custom::new).orElseGet(() -> evaluator.choice("choose_task", TaskOrder.BuiltIn.class)),
        evaluator.choice("learning", LearningRule.class), evaluator.choice("feedforward_traces", FeedForwardTraces.class),
        new GuidanceConfig(integer("guided_loops"), number("guidance")), bounds(), evaluator.text("noise_in_error").equals("true"),
        evaluator.choice("feedforward_firing", FeedForwardFiring.class));
  }

  private BoundsConfig bounds() {
    double largest = number("weight_bound");
    int parts = integer("sweep_parts");
    return new BoundsConfig(
        evaluator.choice(ParameterCatalog.SIGN, WeightSign.class), largest == 0 ? Double.POSITIVE_INFINITY : largest,
        parts == 0 ? sweepParts(number("penlambda")) : parts);
  }

  /** The smaller the penalty, the further weights can leave their bounds before they are compared with them again. */
  private static int sweepParts(double penlambda) {
    return penlambda < 0.01 ? 1 : penlambda < 0.04 ? 8 : 16;
  }

  private CovarianceConfig covariance() {
    return evaluator.text("PCompute").equals("small")
        ? new CovarianceConfig.FromHistory((int) Math.rint(number("PHistory") / number("learn_every")))
        : new CovarianceConfig.Stored(evaluator.choice("PPrecision", CovarianceFormat.class), number("PScale"));
  }

  private double number(String key) {
    return evaluator.number(key);
  }

  private int integer(String key) {
    return (int) evaluator.number(key);
  }

  private SynapticCurrent correlatedCurrent() {
    return switch (evaluator.text("correlation_var")) {
      case "utotal" -> SynapticCurrent.TOTAL;
      case "uplastic" -> SynapticCurrent.PLASTIC;
      default -> integer("K") > 0 ? SynapticCurrent.TOTAL : SynapticCurrent.PLASTIC;
    };
  }
}

package io.entrain.fit.method;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.NeuronValues;
import io.entrain.config.PluginConfig;
import io.entrain.config.SynapseConfig;
import io.entrain.engine.parallel.Lazy;
import io.entrain.fit.calibration.Calibration;
import io.entrain.fit.calibration.SharedSteps;
import io.entrain.fit.calibration.Step;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.DesignSetting;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.pulses.HiddenDesign;
import io.entrain.fit.pulses.PulseParameters;
import io.entrain.fit.pulses.PulseStart;
import io.entrain.input.EventPulses;
import io.entrain.network.SharedPlasticWiring;
import io.entrain.training.metrics.RecordedUnits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The network gets only a brief pulse at each event, and generates what follows. Hidden neurons stand for the unrecorded circuit. */
record Pulses() implements FitMethod {
  /** The number of training loops of each task in a network with pulses. With half as many, trial currents cost a point of the score. */
  private static final DesignSetting PULSE_LOOPS = DesignSetting.count("pulse_loops", 20);
  /** The ridge penalty of a network with pulses, for each row of the targets and times {@code tau_plas}, 1/ms. */
  private static final DesignSetting PULSE_PENALTY = DesignSetting.number("pulse_penalty", 0.03);

  // HiddenDesign explains these settings.
  private static final DesignSetting HIDDEN_RATE = DesignSetting.number("hidden_rate_hz", 15);
  /** It is so large that a neuron is silent for most of the time. */
  private static final DesignSetting HIDDEN_AMPLITUDE = DesignSetting.number("hidden_amplitude", 2);
  /** With less, the conditions are so far apart that mixed pulses fall into one of them. */
  private static final DesignSetting HIDDEN_CLOCK = DesignSetting.number("hidden_clock", 0.7, DesignSetting.Rule.FRACTION);
  private static final DesignSetting HIDDEN_CODE = DesignSetting.number("hidden_code", 0.25, DesignSetting.Rule.FRACTION);
  private static final DesignSetting HIDDEN_NOISE_WIDTH = DesignSetting.number("hidden_noise_width", 1.5);
  private static final DesignSetting HIDDEN_FACTORS = DesignSetting.count("hidden_factors", 12);
  private static final DesignSetting HIDDEN_INHIBITION = DesignSetting.number("hidden_inhibition", 12, DesignSetting.Rule.NON_NEGATIVE);
  private static final DesignSetting HIDDEN_RIDGE = DesignSetting.number("hidden_ridge", 4);

  /**
   * The number of pilot runs that correct the effects of stimulations. The network can tell a stimulated trial only by noisy spikes, so it
   * learns only a part of an effect, and of each correction. One more run corrects the control conditions.
   */
  private static final int EFFECT_RUNS = 3;

  private static final String OR_TILED = ", or use `inputs` tiled";

  private static final Set<String> SUPPORTED_SOURCES =
      Set.of("rates", "dataset", "time_axis", "rows", "fold", "tasks", "itasks", "stimulus_limit");

  @Override
  public String name() {
    return "pulses";
  }

  @Override
  public boolean recognises(ExperimentConfig config) {
    return EventPulses.areInputsOf(config);
  }

  @Override
  public List<DesignSetting> settings() {
    return List.of(
        PULSE_LOOPS, PULSE_PENALTY, HIDDEN_RATE, HIDDEN_AMPLITUDE, HIDDEN_CLOCK, HIDDEN_CODE, HIDDEN_NOISE_WIDTH,
        HIDDEN_FACTORS, HIDDEN_INHIBITION, HIDDEN_RIDGE, PulsedSignals.TEACHER_BATCHES);
  }

  @Override
  public void requireSupported(Options options) {
    refuse(options.couplings(), "`couplings`", "learns mean responses only");
    refuse(options.cellTypes(), "`excitatory`", "has no cell types");
  }

  @Override
  public void requireSupported(ExperimentConfig config) {
    unsupported(config).ifPresent(problem -> {
      throw new ConfigException(problem + OR_TILED);
    });
  }

  /** The first parameter that such a network cannot have, with the reason. */
  static Optional<String> unsupported(ExperimentConfig config) {
    SynapseConfig synapses = config.dynamics().synapses();
    PluginConfig wiring = config.generators().plasticWiring();
    int hidden = RecordedUnits.of(config).hiddenCount();
    if (config.dynamics().learning().bounds().exist()) {
      return Optional.of(problem("plastic_wiring.sign = dale, weight_bound", "has neither Dale's law nor bounds"));
    } else if (synapses.k() > 0) {
      return Optional.of(problem("K = " + synapses.k(), "has no static synapses"));
    } else if (hidden > PulseParameters.MAX_HIDDEN) {
      return Optional.of(problem("Ni = " + hidden, "has at most " + PulseParameters.MAX_HIDDEN + " hidden neurons"));
    } else if (!(synapses.tauPlasMs() instanceof NeuronValues.Uniform(double tauMs) && tauMs <= PulseParameters.MAX_DECAY_MS)) {
      String rule = "needs one value of at most " + PulseParameters.MAX_DECAY_MS + " ms, because slower synapses would hold its memory";
      return Optional.of(problem("tau_plas", rule));
    } else if (!wiring.plugin().equals(SharedPlasticWiring.class.getName())) {
      return Optional.of(problem("plastic_wiring.plugin = " + wiring.plugin(), "has its own wiring"));
    } else if (wiring.integer("Linh") != hidden) {
      String rule = "has synapses from all of its hidden neurons, of which there are " + hidden;
      return Optional.of(problem("Linh = " + wiring.integer("Linh"), rule));
    }
    return Stream.of("wpee", "wpie", "wpei", "wpii").filter(key -> wiring.number(key) != 0).findFirst()
        .map(key -> problem(key, "begins with the weights of a regression"));
  }

  @Override
  public void requireSupportedSources(List<String> given) {
    if (!given.contains("rates")) {
      throw new ConfigException("`rates`: must name the firing rates that a network with `inputs` pulses is to generate");
    }
    for (String option : given) {
      refuse(!SUPPORTED_SOURCES.contains(option), "`" + option + "`", "chooses its neurons, synapses and currents itself");
    }
  }

  private static void refuse(boolean given, String setting, String rule) {
    if (given) {
      throw new ConfigException(problem(setting, rule) + OR_TILED);
    }
  }

  /** {@code rule}: the end of a sentence about the network. */
  private static String problem(String setting, String rule) {
    return "%s: a network with `inputs` pulses %s; leave this out".formatted(setting, rule);
  }

  @Override
  public String parameters(NetworkRequest request) {
    return PulseParameters.text(request, design(request));
  }

  @Override
  public String chooseParameters(NetworkRequest request, CouplingSearch search) {
    return parameters(request);
  }

  @Override
  public Optional<FitMethod> withSignals() {
    return Optional.of(new PulsedSignals(this));
  }

  @Override
  public FitDesign.Choices choices(NetworkTraits network, DesignOverrides settings) {
    return new FitDesign.Choices(false, false, FitDesign.Penalties.of(PULSE_PENALTY, settings), settings.count(PULSE_LOOPS), true);
  }

  @Override
  public Calibration calibration(SharedSteps steps, AttributeTable neurons, DesignOverrides settings) {
    Lazy<PulseStart> start = new Lazy<>(() -> new PulseStart(steps.draft(), neurons, hiddenDesign(settings)));
    Step hiddenTargetsAndAllWeights = (network, _) -> start.get().addTo(network);
    List<Step> order = List.of(steps.correctedTargets(EFFECT_RUNS), steps.trialCurrents(), hiddenTargetsAndAllWeights);
    return new Calibration(steps, order, true, EFFECT_RUNS + 1);
  }

  static HiddenDesign hiddenDesign(DesignOverrides settings) {
    return new HiddenDesign(
        settings.number(HIDDEN_RATE), settings.number(HIDDEN_AMPLITUDE), settings.number(HIDDEN_CLOCK), settings.number(HIDDEN_CODE),
        settings.number(HIDDEN_NOISE_WIDTH), settings.count(HIDDEN_FACTORS),
        settings.number(HIDDEN_INHIBITION), settings.number(HIDDEN_RIDGE));
  }

  @Override
  public Description describe(FitDesign design, RecordedUnits units, UnaryOperator<String> parameter, boolean denoised) {
    String inputs = "besides a constant input, the network received only pulses of at most 100 ms at the start of a trial and at its "
        + "events, one of which signalled the condition, and synaptic currents decayed with " + parameter.apply("tau_plas");
    String hidden = units.hiddenCount() + " of the neurons were hidden neurons, which were not scored, and whose targets were random "
        + "mixtures of principal components of the training responses and of smooth noise";
    String weights = "all weights were initialised by ridge regression of the target currents";
    String targets = Description.psthTargets("recorded neuron", design, parameter, denoised);
    return new Description(inputs, units.hiddenCount() > 0 ? hidden : "", targets, weights, "");
  }

  @Override
  public Optional<String> adviceBelowBaseline() {
    return Optional
        .of("With `inputs` pulses, the network has to generate the responses. More `hidden` neurons or a shorter window may help.");
  }

  @Override
  public boolean hasTrialCurrents(@Nullable Boolean requested) {
    return !Boolean.FALSE.equals(requested);
  }

  @Override
  public boolean generatesActivity() {
    return true;
  }

  @Override
  public boolean hasHiddenPopulation() {
    return true;
  }

  @Override
  public Optional<String> whyNoCouplings() {
    return Optional.of(
        "with `inputs` pulses, it learns mean responses only, without couplings, and many other networks would generate the same "
            + "responses");
  }
}

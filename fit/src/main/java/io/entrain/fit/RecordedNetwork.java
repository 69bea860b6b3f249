package io.entrain.fit;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.expression.ValueText;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.config.loading.GivenSettings;
import io.entrain.experiment.ConstantsFactory;
import io.entrain.experiment.TargetPlan;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.network.EventInputs;
import io.entrain.fit.network.SessionCouplings;
import io.entrain.fit.pulses.PulseParameters;
import io.entrain.fit.rates.RatesToLearn;
import io.entrain.input.EventPulses;
import io.entrain.input.EventResponses;
import io.entrain.input.RicciardiTransfer;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * Chooses the parameters of a network that learns a recording.
 *
 * <p>The penalties on weights are proportional to the mean of r'r over a trial, where r are the spike traces of the inputs: then an update
 * corrects a similar part of the error, whatever the rates and the number of inputs. The factors of the {@link FitDesign} were chosen on
 * synthetic and recorded sessions; mean responses hardly depend on them.
 */
public final class RecordedNetwork {
  /** What tells the network the time and the condition. */
  public enum Inputs {
    /** Neurons that fire one after the other, from each event until the next one. */
    TILED,
    /** Neurons that begin to fire at each event, and whose rates decay with up to 300 ms. */
    CUES,
    /** Nothing. */
    NONE,
    /** Pulses of at most 100 ms at the events. The recurrent network, which has hidden neurons, generates what follows. */
    PULSES;

    /** The kind of inputs with this name. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Inputs parse(String name) {
      return ValueText.choice("inputs", name, values());
    }

    /** Inverse of {@link #parse}. */
    @JsonValue
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** What tells a network the time. Neurons of a plugin count as {@link Inputs#TILED}. */
  public static Inputs inputs(ExperimentConfig config) {
    if (EventPulses.areInputsOf(config)) {
      return Inputs.PULSES;
    }
    if (config.population().feedForward() == 0) {
      return Inputs.NONE;
    }
    return respondsWith(config, "cues") ? Inputs.CUES : Inputs.TILED;
  }

  /** Whether the inputs are known to tell the task throughout the trial. Of those from files or plugins, this is not known. */
  public static boolean isToldTheTask(ExperimentConfig config) {
    return config.population().feedForward() > 0 && respondsWith(config, "tiled");
  }

  private static boolean respondsWith(ExperimentConfig config, String responses) {
    PluginConfig rates = config.generators().feedForwardRates();
    return rates.plugin().equals(EventResponses.class.getName()) && rates.text("responses").equals(responses);
  }

  /** Up to this number, every neuron has all neurons as plastic inputs, also without couplings. */
  private static final int MAX_FULLY_CONNECTED = 2500;

  /** The largest number of plastic inputs from each population in larger networks. */
  private static final int MAX_INPUTS = 100;

  /**
   * Limits of the time constant of the responses. The plastic current decays at most as slowly, unless it has to bridge cues. */
  private static final double SHORTEST_MS = 10;

  private static final double LONGEST_MS = 150;

  /** The decay times with which a network without couplings may bridge cues, ms. The first one suits most recordings. */
  private static final List<Double> CUE_DECAYS_MS = List.of(500.0, 250.0);
  /** Slower synapses could not pass on a stimulation in time, however slow the other responses are. */
  private static final double STIMULATED_DECAY_MS = 40;

  /** Default of {@code wid}. */
  private static final double DEFAULT_WINDOW_MS = 50;

  private final RatesToLearn rates;
  private final double timescaleMs;
  private final double decayMs;
  private final int excitatory;
  /** The largest number of neurons from which one may have inputs. */
  private final int sources;
  private final int maxInputs;
  private final double penaltyFactor;

  private RecordedNetwork(
      RatesToLearn rates, FitDesign design, Optional<SessionCouplings> couplings, OptionalInt known, double maxDecayMs) {
    if (rates.neurons() < 2) {
      throw new ConfigException("the recording has a single neuron: a network needs at least two");
    }
    this.rates = rates;
    Inputs inputs = design.inputs();
    timescaleMs = timescaleMs(rates);
    decayMs = couplings.map(SessionCouplings::tauMs)
        .orElse(inputs == Inputs.CUES ? maxDecayMs : requiredDecayMs(rates, inputs).orElse(Math.min(2 * timescaleMs, maxDecayMs)));
    excitatory =
        couplings.map(estimate -> (int) Arrays.stream(estimate.signs()).filter(sign -> sign >= 0).count())
            .orElse(known.orElse(Math.ceilDiv(rates.neurons(), 2)));
    sources = couplings.map(SessionCouplings::simultaneous).orElse(rates.neurons());
    maxInputs = couplings.isPresent() || sources <= MAX_FULLY_CONNECTED ? sources : MAX_INPUTS;
    penaltyFactor = design.penalties().recurrent();
  }

  /**
   * The decay time that tiled inputs need to build brief responses; empty if the couplings may choose it. Inputs and couplings share one
   * current, and slow synapses could make a brief peak only with large weights that cancel, and whose single spikes would be noise.
   */
  public static OptionalDouble requiredDecayMs(RatesToLearn rates, Inputs inputs) {
    boolean brief = inputs == Inputs.TILED && rates.undisturbed().timescaleMs() < SHORTEST_MS;
    return brief ? OptionalDouble.of(SHORTEST_MS) : OptionalDouble.empty();
  }

  /** The parameter file of a network that learns these rates, with nothing known of its couplings. */
  public static String parameters(RatesToLearn rates, Inputs inputs) {
    return parameters(rates, inputs, Optional.empty(), OptionalInt.empty(), DesignOverrides.NONE);
  }

  /**
   * The parameter file of a network that learns these rates.
   *
   * @param couplings those with which it begins; empty: the recording does not determine them
   * @param excitatory number of excitatory neurons; empty: not known
   */
  public static String parameters(
      RatesToLearn all, Inputs inputs, Optional<SessionCouplings> couplings, OptionalInt excitatory, DesignOverrides overrides) {
    return inputs == Inputs.PULSES
        ? PulseParameters.text(all, null, overrides)
        : parameters(all, inputs, couplings, excitatory, overrides, CUE_DECAYS_MS.getFirst());
  }

  private static String parameters(
      RatesToLearn all, Inputs inputs, Optional<SessionCouplings> couplings, OptionalInt excitatory, DesignOverrides overrides,
      double cueDecayMs) {
    FitDesign design = FitDesign.of(NetworkTraits.generated(inputs, couplings.isPresent()), overrides);
    RatesToLearn rates = all.undisturbed();
    double maxDecayMs = inputs == Inputs.TILED && all.tasks() > rates.tasks() ? STIMULATED_DECAY_MS : LONGEST_MS;
    RecordedNetwork network = new RecordedNetwork(rates, design, couplings, excitatory, inputs == Inputs.CUES ? cueDecayMs : maxDecayMs);
    String recurrent = network.recurrent() + window(network.timescaleMs);
    return inputs == Inputs.NONE
        ? recurrent
        : recurrent + new EventInputs(rates, inputs, network.decayMs).parameters(recurrent);
  }

  /** The parameter files of networks without couplings whose synapses are slow enough to bridge cues; the usual one comes first. */
  public static List<String> bridgingCues(RatesToLearn rates, OptionalInt excitatory, DesignOverrides overrides) {
    return CUE_DECAYS_MS.stream().map(decayMs -> parameters(rates, Inputs.CUES, Optional.empty(), excitatory, overrides, decayMs)).toList();
  }

  /** The experiment of a parameter file with these settings; empty if they break a rule. */
  public static Optional<ExperimentConfig> parse(String parameters, GivenSettings given, Path directory) {
    try {
      return Optional.of(ConfigLoader.parse("seed = 1\n" + parameters + String.join("\n", given.lines()), directory).experiment());
    } catch (ConfigException _) {
      return Optional.empty(); // if the settings are the cause, the problem is reported when the file is read
    }
  }

  /** Whether a network has cues, and synapses that are as slow as in {@link #bridgingCues}. Couplings are too fast for them. */
  public static boolean bridgesCues(ExperimentConfig config, double decayMs) {
    return inputs(config) == Inputs.CUES && decayMs >= Collections.min(CUE_DECAYS_MS);
  }

  public static double timescaleMs(RatesToLearn rates) {
    return Math.rint(Math.clamp(rates.timescaleMs(), SHORTEST_MS, LONGEST_MS));
  }

  private String recurrent() {
    int neurons = rates.neurons();
    int fromExcitatory = Math.min(excitatory, maxInputs);
    int fromInhibitory = Math.min(neurons - excitatory, maxInputs);
    Map<String, String> values = new LinkedHashMap<>();
    values.put("neurons", String.valueOf(neurons));
    values.put("duration", ms(rates.rows() * rates.rowMs()));
    values.put("bin", ms(rates.rowMs()));
    values.put("excitatory", String.valueOf(excitatory));
    values.put("fromexcitatory", String.valueOf(fromExcitatory));
    values.put("frominhibitory", String.valueOf(fromInhibitory));
    values.put("group", String.valueOf(neurons));
    values.put("decay", ms(decayMs));
    int inputs = Math.min(sources, fromExcitatory + fromInhibitory);
    double meanPower = rates.table().all().map(rateHz -> power(rateHz, decayMs)).average().orElseThrow();
    values.put("penalty", rounded(penaltyFactor * inputs * meanPower, 1));
    values.put("external", "0");
    ExperimentConfig config = ConfigLoader.parse("seed = 1\n" + ConfigTemplate.RECORDING.text(values), Path.of("")).experiment();
    values.put("external", rounded(externalInput(rates, config), 2));
    return ConfigTemplate.RECORDING.text(values);
  }

  /** Sets the window over which currents are averaged before they are compared with the targets, if the default would hide responses. */
  public static String window(double timescaleMs) {
    return timescaleMs < DEFAULT_WINDOW_MS / 2
        ? "wid = " + ms(timescaleMs) + "                      # half width of the window for averages of currents, as short as responses\n"
        : "";
  }

  /** The input at which a neuron fires at its recorded mean rate, averaged over neurons: plastic synapses need not provide it. */
  public static double externalInput(RatesToLearn rates, ExperimentConfig config) {
    RateTable table = rates.table();
    int neurons = rates.neurons();
    RicciardiTransfer[] transfers = TargetPlan.transfers(config, ConstantsFactory.noiseStrength(config));
    double highest = 1000 / (config.dynamics().cell().lif().refracMs() + config.time().dtMs()) / 2;
    double sum = 0;
    for (int neuron = 0; neuron < neurons; neuron++) {
      double rate = 0;
      for (int condition = 0; condition < table.conditions(); condition++) {
        for (int bin = 0; bin < table.bins(); bin++) {
          rate += table.hz(condition, bin, neuron) / table.conditions() / table.bins();
        }
      }
      sum += transfers[neuron].meanInput(Math.clamp(rate, RicciardiTransfer.ZERO_RATE_FLOOR_HZ, highest));
    }
    return sum / neurons;
  }

  /** Mean square of the spike trace of a neuron that fires at random at this rate, 1/ms^2. */
  public static double power(double rateHz, double decayMs) {
    double rate = rateHz / 1000;
    return rate * rate + rate / (2 * decayMs);
  }

  public static String ms(double value) {
    return BigDecimal.valueOf(value).setScale(6, RoundingMode.HALF_EVEN).stripTrailingZeros().toPlainString() + " ms";
  }

  public static String rounded(double value, int digits) {
    return new BigDecimal(value).round(new MathContext(digits)).toPlainString();
  }
}

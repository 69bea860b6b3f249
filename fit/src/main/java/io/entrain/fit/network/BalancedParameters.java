package io.entrain.fit.network;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.BaseParameters;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.rates.RatesToLearn;
import io.entrain.network.EdgeList;
import io.entrain.network.InitialActivity;
import io.entrain.recordings.synapse.SynapseList;
import io.entrain.training.initialisation.Embedding;
import io.entrain.training.initialisation.PassHardware;
import io.entrain.training.initialisation.StaticNetwork;
import io.entrain.training.initialisation.SynchronyCheck;
import io.entrain.training.initialisation.WiringOptions;
import io.entrain.training.plugin.PluginLoader;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the balanced network in which recorded neurons are embedded. The parameters and the static synapses of the user come first. */
public final class BalancedParameters {
  /** As in Kim et al. (2023), who embed 1824 neurons in 5000. */
  private static final double NEURONS_PER_RECORDED = 2.74;
  /** A smaller network would be too dense, or have too few inputs to be balanced. */
  private static final int MIN_NEURONS = 1600;

  private static final int INPUTS_PER_CONDITION = 100;
  private static final int MAX_INPUTS = 1000;
  /** The mean number of spikes of an input neuron in the decay time of its synapses. */
  private static final double SPIKES_PER_DECAY = 3;
  /** The standard deviation of its rate as a fraction of the mean, and its correlation time in these decay times. */
  private static final double MODULATION = 0.55;
  private static final double CORRELATION_DECAYS = 2;
  /** The penalty on input weights, Hz: a multiple of the variance of the inputs, divided by that of the responses. */
  private static final double INPUT_PENALTY = 6;
  /** Weaker responses would give a penalty that also keeps the mean rates from being learned. */
  private static final double MIN_RESPONSE_HZ = 0.1;

  /** The untrained excitatory neurons get the mean recorded rate, within the range in which a balanced network fires irregularly. */
  private static final double MIN_RATE_HZ = 4;
  private static final double MAX_RATE_HZ = 25;
  /** The rate of inhibitory neurons, as a multiple of that of excitatory ones. */
  private static final double INHIBITORY_RATE = 1.8;
  private static final double RATE_TOLERANCE = 0.05;
  private static final int MAX_PASSES = 12;
  private static final double PASS_MS = 2000;
  /** The external input with which the search begins, as a multiple of the square root of K. */
  private static final double FIRST_INPUT = 0.14;

  private final BaseParameters own;
  private final Map<String, String> values = new HashMap<>();

  private BalancedParameters(BaseParameters own) {
    this.own = own;
  }

  /** Returns the text of the parameters, which those of the user will follow. {@code own}: these. */
  public static String text(
      RatesToLearn recorded, BaseParameters own, WiringOptions wiring, PassHardware hardware, ToIntFunction<ExperimentConfig> threads,
      ProgressListener progress) {
    BalancedParameters chosen = new BalancedParameters(own);
    RatesToLearn rates = recorded.undisturbed();
    wiring.fixed().map(SynapseList::numbered).ifPresentOrElse(chosen::takeSize, () -> chosen.chooseSize(rates.neurons()));
    chosen.values.put("recorded", String.valueOf(rates.neurons()));
    chosen.chooseTimes(rates);
    chosen.chooseInputs(rates);
    chosen.setExternalInput(FIRST_INPUT);
    chosen.values.put("white", "0");
    chosen.values.put("inhibitory", "\"-wpee\"");
    StaticNetwork network = new StaticNetwork(chosen.config(), wiring, PluginLoader.ofAnySource(), hardware, progress);
    double wantedHz = Math.clamp(rates.table().all().average().orElseThrow(), MIN_RATE_HZ, MAX_RATE_HZ);
    InitialActivity activity = chosen.findNoise(() -> chosen.findExternalInput(network, wantedHz, threads.applyAsInt(chosen.config())));
    double ratio = activity.excitatoryRateHz() / activity.inhibitoryRateHz();
    if (ratio > 0 && ratio < 1) {
      chosen.values.put("inhibitory", "\"-" + ParameterTexts.rounded(ratio, 2) + "*wpee\"");
    }
    return ConfigTemplate.BALANCED.text(chosen.values);
  }

  private void chooseSize(int recorded) {
    values.put("neurons", String.valueOf(Math.max(MIN_NEURONS, 100 * (long) Math.ceil(NEURONS_PER_RECORDED * recorded / 100))));
    values.put("excitatory", "\"floor(Ncells/2)\"");
    values.put("drive", "\"1.5*jx\"");
    values.put("inputs", own.sets("pree") ? "\"round(Ne*pree)\"" : "\"min(250, round(Ne/5))\"");
  }

  private void takeSize(EdgeList synapses) {
    EdgeList.Shape shape = synapses.shape();
    int neurons =
        shape != null ? shape.rows() : 1 + IntStream.concat(Arrays.stream(synapses.from()), Arrays.stream(synapses.to())).max().orElse(0);
    values.put("neurons", String.valueOf(neurons));
    values.put(
        "excitatory",
        Embedding.inhibitoryBySign(synapses).map(BitSet::cardinality).map(count -> "\"Ncells - " + count + "\"")
            .orElse("\"floor(Ncells/2)\""));
    values.put("inputs", String.valueOf(Math.max(1, synapses.size() / (2 * neurons))));
    double ratio = Embedding.inhibitoryBySign(synapses).map(inhibitory -> inhibitionRatio(synapses, inhibitory, neurons))
        .orElse(synapses.weights() == null ? 1.5 : 1);
    values.put("drive", "\"" + ParameterTexts.rounded(ratio, 2) + "*jx\"");
  }

  /** In balance, the external input of each population cancels its net inhibition. Returns the ratio of both, excitatory first. */
  private static double inhibitionRatio(EdgeList synapses, BitSet inhibitory, int neurons) {
    double[] weights = Objects.requireNonNull(synapses.weights());
    double ontoExcitatory = 0;
    double ontoInhibitory = 0;
    for (int edge = 0; edge < weights.length; edge++) {
      double inhibition = -weights[edge] * (weights[edge] < 0 ? INHIBITORY_RATE : 1);
      if (synapses.to()[edge] >= 0 && inhibitory.get(synapses.to()[edge])) {
        ontoInhibitory += inhibition / inhibitory.cardinality();
      } else {
        ontoExcitatory += inhibition / (neurons - inhibitory.cardinality());
      }
    }
    return ontoExcitatory > 0 && ontoInhibitory > 0 ? Math.clamp(ontoExcitatory / ontoInhibitory, 0.5, 2) : 1;
  }

  private void chooseTimes(RatesToLearn rates) {
    values.put("duration", ParameterTexts.ms(rates.rows() * rates.rowMs()));
    values.put("bin", ParameterTexts.ms(rates.rowMs()));
    double stepMs =
        Stream.of(0.5, 0.25, 0.2).filter(step -> Math.abs(Math.IEEEremainder(rates.rowMs(), step)) < 1e-6).findFirst().orElse(0.1);
    values.put("step", ParameterTexts.ms(stepMs));
  }

  /**
   * The inputs and the penalty on their weights are a prior for the time course of each trained neuron. If it is too wide, the weights
   * learn the noise of the balanced currents; if it is too narrow, they miss the responses. So it has the speed and the variance of these.
   */
  private void chooseInputs(RatesToLearn rates) {
    double decayMs = RecurrentParameters.timescaleMs(rates);
    int perCondition = Math.clamp(MAX_INPUTS / rates.tasks(), 1, INPUTS_PER_CONDITION);
    double rateHz = 1000 * SPIKES_PER_DECAY / decayMs;
    double deviationHz = MODULATION * rateHz;
    double correlationMs = Math.rint(CORRELATION_DECAYS * decayMs);
    double inputVariance = perCondition * (deviationHz / 1000) * (deviationHz / 1000);
    values.put("decay", ParameterTexts.ms(decayMs));
    values.put("tasks", String.valueOf(rates.tasks()));
    values.put("feedforward", String.valueOf(rates.tasks() * perCondition));
    values.put("rate", ParameterTexts.rounded(rateHz, 2));
    values.put("correlation", ParameterTexts.ms(correlationMs));
    values.put("noise", ParameterTexts.rounded(deviationHz * Math.sqrt(2 / correlationMs), 2));
    values.put("penalty", ParameterTexts.rounded(INPUT_PENALTY * inputVariance / Math.max(MIN_RESPONSE_HZ, responseHz(rates.table())), 2));
  }

  /** The variance over time of the square root of a rate, on average. This root is about linear in the current. */
  private static double responseHz(RateTable rates) {
    double sum = 0;
    for (int condition = 0; condition < rates.conditions(); condition++) {
      RateTable ofCondition = rates.condition(condition);
      for (int neuron = 0; neuron < rates.neurons(); neuron++) {
        sum += Vectors.scatter(Arrays.stream(ofCondition.timeCourse(neuron)).map(Math::sqrt).toArray());
      }
    }
    return sum / rates.conditions() / rates.neurons() / rates.bins();
  }

  /** Adds noise until the neurons fire asynchronously, unless the user has set it. {@code search}: finds the input for this noise. */
  private InitialActivity findNoise(Supplier<InitialActivity> search) {
    InitialActivity activity = search.get();
    for (double sig : SynchronyCheck.NOISE_STRENGTHS) {
      if (own.sets("sig") || SynchronyCheck.isSafe(activity.synchrony())) {
        break;
      }
      values.put("white", String.valueOf(sig));
      activity = search.get();
    }
    return activity;
  }

  /**
   * Doubles or halves the input until it lies between one that is too weak and one that is too strong, and then interpolates between them.
   * The rates of a balanced network are about linear in its input. Returns the activity with the best one.
   */
  private InitialActivity findExternalInput(StaticNetwork network, double wantedHz, int threads) {
    record Pass(double input, InitialActivity activity, double excessHz) {
      // From 0 to 1; a silent network is worse than any other.
      double error() {
        return Math.abs(excessHz) / Math.max(activity.excitatoryRateHz(), activity.excitatoryRateHz() - excessHz);
      }
    }

    int passes = Stream.of("jx", "X_bale", "X_bali").anyMatch(own::sets) ? 1 : MAX_PASSES;
    Pass weak = null;
    Pass strong = null;
    Pass best = null;
    double input = FIRST_INPUT;
    for (int pass = 0; best == null || pass < passes && best.error() > RATE_TOLERANCE; pass++) {
      setExternalInput(input);
      InitialActivity activity = network.run(config(), PASS_MS, threads);
      Pass last = new Pass(input, activity, activity.excitatoryRateHz() - wantedHz);
      best = best == null || last.error() < best.error() ? last : best;
      weak = last.excessHz < 0 ? last : weak;
      strong = last.excessHz < 0 ? strong : last;
      if (weak == null || strong == null) {
        input *= weak == null ? 0.5 : 2;
      } else {
        double fraction = Math.clamp(weak.excessHz / (weak.excessHz - strong.excessHz), 0.1, 0.9);
        input = weak.input + fraction * (strong.input - weak.input);
      }
    }
    setExternalInput(best.input);
    return best.activity;
  }

  private void setExternalInput(double input) {
    values.put("external", "\"" + ParameterTexts.rounded(input, 3) + "*sqrtK\"");
  }

  private ExperimentConfig config() {
    return own.after(ConfigTemplate.BALANCED.text(values)).experiment();
  }
}

package io.entrain.fit.pulses;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.engine.parallel.Parallel;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.network.EventInputs;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.network.ParameterTexts;
import io.entrain.fit.network.RecurrentParameters;
import io.entrain.fit.rates.RatesToLearn;
import io.entrain.input.EventPulses;
import io.entrain.recordings.TrialEvents.Event;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/** Chooses the parameters of a network that generates a recording after pulses. */
public final class PulseParameters {
  /** The covariance P, and the time of training, grow with the square of the number of hidden neurons. */
  public static final int MAX_HIDDEN = 4096;
  /** Of a larger recording, only so many neurons have outputs, so that time and memory grow in proportion to its size. */
  private static final int MAX_SOURCES = 2000;
  /** Slower synapses could hold a memory without any spikes. */
  public static final int MAX_DECAY_MS = 100;
  /** The time constant of the synapses, as a multiple of that of the responses. */
  private static final double RELATIVE_DECAY = 1.5;

  public static final int USUAL_HIDDEN = 512;
  private static final int MAX_DEFAULT_HIDDEN = 2048;
  /** A network passes through a new state in each time constant of each condition. */
  private static final double HIDDEN_PER_STATE = 4;
  private static final double MIN_STATE_MS = 50;
  /** Recorded units are modulated far less than hidden neurons, so it takes several of them to replace one. */
  private static final double UNITS_PER_HIDDEN = 8;
  private static final int HIDDEN_STEP = 64;
  /** Conditions on a line or a circle, such as contrasts or directions, have this number of neighbours. */
  private static final int NEIGHBOURS = 2;

  private static final double LEAD_IN_MS = 20;

  /**
   * What a method chooses of the parameters.
   *
   * @param sources the number of recorded neurons with outgoing synapses
   * @param jitter the argument of that name of {@link EventPulses}
   * @param learning the lines with the parameters of learning
   * @param mixtures the pairs of conditions whose pulses are mixed in training
   */
  public record Choices(int hidden, int sources, double decayMs, double leadInMs, String jitter, String learning, String mixtures) {}

  private PulseParameters() {}

  /** The parameter file of a network that learns trial averages. */
  public static String text(NetworkRequest request, FitDesign design) {
    RatesToLearn rates = request.rates().undisturbed();
    double decayMs = Math.min(MAX_DECAY_MS, Math.rint(RELATIVE_DECAY * RecurrentParameters.timescaleMs(rates)));
    double totalMs = rates.tasks() * rates.rows() * rates.rowMs();
    int hidden = Objects.requireNonNullElseGet(request.hidden(), () -> defaultHidden(rates.neurons(), totalMs, decayMs));
    double penalty = design.penalties().recurrent() * rates.tasks() * rates.rows() / decayMs;
    String mixtures = mixtures(rates.table().firstConditions(rates.tasks()));
    String learning = ConfigTemplate.GUIDED.text(Map.of("penalty", ParameterTexts.rounded(penalty, 2))).stripTrailing();
    return text(request, new Choices(hidden, Math.min(MAX_SOURCES, rates.neurons()), decayMs, LEAD_IN_MS, "0.6", learning, mixtures));
  }

  public static String text(NetworkRequest request, Choices choices) {
    RatesToLearn rates = request.rates().undisturbed();
    double timescaleMs = RecurrentParameters.timescaleMs(rates);
    List<Event> events = EventInputs.events(rates, timeMs -> Math.rint(timeMs) > 0);
    Map<String, String> values = EventInputs.placeholders(events, EventPulses.ARGUMENTS);
    values.put("recorded", String.valueOf(rates.neurons()));
    values.put("hidden", String.valueOf(choices.hidden));
    values.put("sources", String.valueOf(choices.sources));
    values.put("every", request.inputInterval());
    values.put("lead", ParameterTexts.ms(choices.leadInMs));
    values.put("jitter", choices.jitter);
    values.put("duration", ParameterTexts.ms(rates.rows() * rates.rowMs()));
    values.put("bin", ParameterTexts.ms(rates.rowMs()));
    values.put("decay", ParameterTexts.ms(choices.decayMs));
    values.put("count", String.valueOf(EventPulses.neurons(events.stream().map(Event::timesMs).toList()) + request.signals()));
    values.put("learning", choices.learning);
    values.put("mixtures", choices.mixtures);
    values.put("external", "0");
    ExperimentConfig config =
        ConfigLoader.parse("seed = 1\n" + ConfigTemplate.PULSES.text(values) + request.signalsText(), Path.of("")).experiment();
    values.put("external", ParameterTexts.rounded(RecurrentParameters.externalInput(rates, config), 2));
    return ConfigTemplate.PULSES.text(values) + request.signalsText() + RecurrentParameters.window(timescaleMs);
  }

  /**
   * Pairs each condition with those whose responses are most similar. Two conditions are left unmixed: they are usually the alternatives of
   * a choice, and a network that can hold any mixture of them recovers less from a perturbation.
   */
  static String mixtures(RateTable rates) {
    int conditions = rates.conditions();
    if (conditions <= NEIGHBOURS) {
      return "";
    }
    boolean[][] paired = new boolean[conditions][conditions];
    for (int condition = 0; condition < conditions; condition++) {
      int own = condition;
      List<Double> distances = Parallel.map(conditions, other -> squaredDistance(rates, own, other));
      IntStream.range(0, conditions).filter(other -> other != own).boxed().sorted(Comparator.comparing(distances::get)).limit(NEIGHBOURS)
          .forEach(other -> paired[Math.min(own, other)][Math.max(own, other)] = true);
    }
    StringJoiner pairs = new StringJoiner(", ");
    for (int first = 0; first < conditions; first++) {
      for (int second = first + 1; second < conditions; second++) {
        if (paired[first][second]) {
          pairs.add((first + 1) + "&" + (second + 1));
        }
      }
    }
    return pairs.toString();
  }

  /** Square roots give all neurons about the same noise. */
  private static double squaredDistance(RateTable rates, int first, int second) {
    double sum = 0;
    for (int bin = 0; bin < rates.bins(); bin++) {
      for (int neuron = 0; neuron < rates.neurons(); neuron++) {
        double difference = LatentFactors.root(rates.hz(first, bin, neuron)) - LatentFactors.root(rates.hz(second, bin, neuron));
        sum += difference * difference;
      }
    }
    return sum;
  }

  /** More and longer conditions need more hidden neurons. Many recorded units can do a part of their work. */
  static int defaultHidden(int units, double totalMs, double decayMs) {
    double perMs = HIDDEN_PER_STATE / Math.max(MIN_STATE_MS, decayMs);
    double needed = Math.max(USUAL_HIDDEN, perMs * totalMs);
    if (needed > MAX_DEFAULT_HIDDEN) {
      throw new ConfigException(
          String.format(
              Locale.ROOT,
              "`inputs` pulses: all conditions together last %.1f s, but a network generates at most %.1f s of such responses. "
                  + "Use a shorter window or fewer conditions, or try a fit with a number of `hidden` neurons.",
              totalMs / 1000, MAX_DEFAULT_HIDDEN / perMs / 1000));
    }
    double left = Math.max(needed / 2, needed - units / UNITS_PER_HIDDEN);
    return HIDDEN_STEP * (int) Math.round(left / HIDDEN_STEP);
  }
}

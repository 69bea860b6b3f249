package io.entrain.fit.network;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.fit.rates.RatesToLearn;
import io.entrain.fit.rates.ResponseSharpness;
import io.entrain.input.EventResponses;
import io.entrain.input.ResponseWidths;
import io.entrain.recordings.TrialEvents.Event;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the feed-forward neurons that tell a network the time and the condition of a trial. Their responses are as wide as those of the
 * recorded neurons permit: wider ones could not build sharp responses, and narrower ones would only be more.
 *
 * <p>Each condition has its own sequence of tiled responses, so that no condition needs weights that cancel those of another. Tonic neurons
 * provide the constant current that sets the mean rate of each neuron. A network with tiled inputs has them from its first step on,
 * because couplings can run away without them. It gets no random stimulus, whose effect would last into the window.
 *
 * <p>The widest response has the width that would blur 2 % of the variance of the recorded ones. {@code stim_off} is shortened to ten times
 * {@code tau_plas}, but 200 to 1000 ms.
 */
public final class EventInputs {
  private static final String WINDOW_START = "window_start";

  /** Limits of the width of tiled responses, unless the rates have brief peaks. */
  private static final double SHORTEST_MS = 10;

  private static final double LONGEST_MS = 150;

  /** Width of the first response to an event, as a part of the largest width: neurons respond to events faster than to anything else. */
  private static final double FIRST_WIDTH = 0.25;

  private static final double LEAST_WIDTH_MS = 5;

  private static final String PEAK_RATE = "400 Hz";

  /** At the usual rate, a narrow response would have two or three spikes, whose times would make the current noisy. */
  private static final String NARROW_PEAK_RATE = "\"min(1000 Hz, 1/dt)\"";

  /** The neurons of a sequence for each width of their responses. With fewer, their sum would ripple. */
  private static final double DENSITY = 0.8;

  /** If there would be too many neurons, their responses are widened in steps of this factor. */
  private static final double WIDENING = 1.1;

  private static final int MAX_TILES = 1000;

  /** Training takes longer with each of them, and with the duration of all tasks. Beyond this duration, there are fewer. */
  private static final double LONG_MS = 30_000;
  private static final int MAX_LONG_TILES = 600;

  private static final int FEWEST = 40;

  /** The penalty on their weights, as a multiple of the mean of r'r. Tiled inputs need a small one to build brief responses. */
  private static final double TILED_PENALTY = 0.1;

  private static final int TONIC_NEURONS = 4;

  private static final String NO_STIMULUS = """

      stimulus.args.sig = 0            # no random stimulus, whose effect would last into the activity to be learned
      """;

  private static final String TONIC = """

      # Tonic neurons give each neuron the constant current that its mean rate needs.
      feedforward_rates.args.tonic = "min(%d, floor(LX/3))" # of the LX neurons, so many always fire at the peak rate
      """.formatted(TONIC_NEURONS);

  private final NetworkRequest request;
  private final RatesToLearn rates;
  private final double decayMs;
  private final List<Event> events;
  private final ResponseWidths widths;

  private EventInputs(NetworkRequest request, double decayMs) {
    this.request = request;
    this.decayMs = decayMs;
    rates = request.rates().undisturbed();
    events = events(rates, timeMs -> timeMs >= request.rates().rowMs());
    widths = affordable(new ResponseSharpness(rates).widthMs(rates.peakWidthMs().orElse(SHORTEST_MS), LONGEST_MS));
  }

  /** Adds tiled inputs to a parameter file. {@code decayMs}: the time constant of the plastic current. */
  public static String addTiled(String parameters, NetworkRequest request, double decayMs) {
    return addTiled(parameters, request, decayMs, TILED_PENALTY);
  }

  /** Adds tiled inputs whose weights have this penalty, as a multiple of the mean of r'r. */
  public static String addTiled(String parameters, NetworkRequest request, double decayMs, double penalty) {
    return new EventInputs(request, decayMs).addTo(parameters, penalty);
  }

  /** Whether the input neurons of a network have these {@code responses} to events. */
  public static boolean respondWith(ExperimentConfig config, String responses) {
    PluginConfig rates = config.generators().feedForwardRates();
    return config.population().feedForward() > 0 && rates.plugin().equals(EventResponses.class.getName())
        && rates.text("responses").equals(responses);
  }

  /** Widths up to this one, or wider ones if that would take too many neurons. */
  private ResponseWidths affordable(double widestMs) {
    double narrowestMs = Math.max(rates.peakWidthMs().orElse(LEAST_WIDTH_MS), Math.rint(FIRST_WIDTH * widestMs));
    ResponseWidths wanted = new ResponseWidths(narrowestMs, Math.max(narrowestMs, Math.rint(widestMs)));
    double durationMs = rates.rows() * rates.rowMs();
    int limit = rates.tasks() * durationMs > LONG_MS ? MAX_LONG_TILES : MAX_TILES;
    return tiles(wanted) <= limit || widestMs > durationMs ? wanted : affordable(WIDENING * widestMs);
  }

  /**
   * The events of the trials, and before them the beginning of the window, if something has to be told there: the condition, if the neurons
   * already know it, or else the time. In the second case it has one time for all tasks, because it does not tell the task.
   *
   * @param isLate whether a first event at this time, ms, is so late that the network must be told the time before it
   */
  public static List<Event> events(RatesToLearn rates, DoublePredicate isLate) {
    List<Event> events = rates.events();
    double[] ofEachTask = new double[rates.tasks()];
    if (events.isEmpty()) {
      return List.of(new Event(WINDOW_START, ofEachTask));
    }
    if (rates.differBetweenTasks(events.getFirst().earliestMs())) {
      return Stream.concat(Stream.of(new Event(WINDOW_START, ofEachTask)), events.stream()).toList();
    }
    boolean late = Arrays.stream(events.getFirst().timesMs()).anyMatch(isLate);
    return late ? Stream.concat(Stream.of(new Event(WINDOW_START, 0)), events.stream()).toList() : events;
  }

  /** The names and the times of events, for a template. {@code arguments}: the other arguments of the plugin. */
  public static Map<String, String> placeholders(List<Event> events, Set<String> arguments) {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("events", events.stream().map(event -> name(event, arguments)).collect(Collectors.joining(", ")));
    values.put(
        "times",
        events.stream().map(event -> "    " + name(event, arguments) + " = " + times(event) + reason(event, events))
            .collect(Collectors.joining("\n")));
    return values;
  }

  private String addTo(String recurrent, double penalty) {
    Map<String, String> values = placeholders(events, EventResponses.ARGUMENTS);
    values.put("count", String.valueOf(tiles(widths) + request.signals() + TONIC_NEURONS));
    values.put("every", request.inputInterval());
    values.put("narrowest", ParameterTexts.ms(widths.narrowestMs()));
    values.put("widest", ParameterTexts.ms(widths.widestMs()));
    values.put("peak", rates.peakWidthMs().isPresent() ? NARROW_PEAK_RATE : PEAK_RATE);
    values.put("penalty", "1");
    ExperimentConfig config = ConfigLoader.parse("seed = 1\n" + recurrent + text(values), Path.of("")).experiment();
    double power = power(new EventResponses(config, config.generators().feedForwardRates()), config);
    values.put("penalty", ParameterTexts.rounded(penalty * power, 1));
    return recurrent + text(values);
  }

  private String text(Map<String, String> values) {
    return ConfigTemplate.EVENTS.text(values) + NO_STIMULUS + TONIC + request.signalsText();
  }

  /** The number of neurons with tiled responses: in proportion to the number of widths in the longest intervals between events. */
  private int tiles(ResponseWidths limits) {
    double count = 0;
    for (int event = 0; event < events.size(); event++) {
      double longest = limits.widestMs();
      for (int task = 0; task < rates.tasks(); task++) {
        double next = event + 1 < events.size() ? time(event + 1, task) : rates.rows() * rates.rowMs();
        longest = Math.max(longest, next - time(event, task));
      }
      count += events.get(event).timesMs().length * Math.ceil(DENSITY * limits.until(longest) + 1);
    }
    return (int) Math.max(FEWEST, count);
  }

  private double time(int event, int task) {
    double[] times = events.get(event).timesMs();
    return times[times.length == 1 ? 0 : task];
  }

  /** Mean over time and tasks of r'r, where r are the spike traces of the neurons that respond to events, 1/ms^2. */
  private double power(EventResponses responses, ExperimentConfig config) {
    double binMs = rates.rowMs();
    double kept = StrictMath.exp(-binMs / decayMs);
    double sum = 0;
    for (int task = 0; task < rates.tasks(); task++) {
      for (int neuron = 0; neuron < config.population().feedForward() - TONIC_NEURONS; neuron++) {
        DoubleUnaryOperator rateHz = responses.response(task, neuron);
        double trace = 0;
        for (int row = 0; row < rates.rows(); row++) {
          trace = kept * trace + (1 - kept) * rateHz.applyAsDouble((row + 0.5) * binMs);
          sum += RecurrentParameters.power(trace, decayMs);
        }
      }
    }
    return sum / rates.tasks() / rates.rows();
  }

  /** The column as a name that can stand in a parameter file and means nothing else there. */
  private static String name(Event event, Set<String> arguments) {
    String name = event.column().replaceAll("[^\\p{L}\\p{N}_]+", "_");
    boolean taken = ParameterCatalog.get(name) != null || arguments.contains(name) || !Character.isLetter(name.charAt(0));
    return taken ? "at_" + name : name;
  }

  private static String times(Event event) {
    List<String> times = Arrays.stream(event.timesMs()).mapToObj(time -> ParameterTexts.ms(Math.rint(time))).toList();
    return times.size() == 1 ? times.getFirst() : "[" + String.join(", ", times) + "]";
  }

  /** Explains an event that is not in the recording. */
  private static String reason(Event event, List<Event> events) {
    boolean added = event.column().equals(WINDOW_START) && events.size() > 1 && event.timesMs().length > 1;
    return added ? " # tells the condition, too: the neurons know it before the first event" : "";
  }
}

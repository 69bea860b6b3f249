package io.entrain.fit;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.input.EventResponses;
import io.entrain.input.ResponseWidths;
import io.entrain.recording.TrialEvents.Event;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the feed-forward neurons that tell a network the time and the condition of a trial. Their responses are as wide as those of the
 * recorded neurons permit: wider ones could not build sharp responses, and narrower ones would only be more.
 *
 * <p>A network that keeps its couplings must build all of its currents from these neurons, also the constant one that sets the mean rate of
 * each neuron. Such a network gets a longer lead-in, and no random stimulus, whose effect would last into the window. Errors in the
 * constant current are proportional to the rates; if the responses are weak beside these, it also gets tonic neurons and more tiles.
 * Networks with cues always get tonic neurons.
 */
final class EventInputs {
  private static final String WINDOW_START = "window_start";

  /** Limits of the width of tiled responses. */
  private static final double SHORTEST_MS = 10;

  private static final double LONGEST_MS = 150;

  /** Width of the first response to an event, as a part of the largest width: neurons respond to events faster than to anything else. */
  private static final double FIRST_WIDTH = 0.25;

  private static final double LEAST_WIDTH_MS = 5;

  /** Neurons for each width: at least so many, and so many for each task, because their gains have to tell the tasks apart. */
  private static final double LEAST_DENSITY = 2.5;

  private static final double DENSITY_OF_TASK = 1.25;

  private static final int FEWEST = 40;
  private static final int MOST = 600;

  /** Time constants of the plastic current before the targets begin, in which neurons have their inputs already. */
  private static final double LEAD_IN = 2;

  private static final double COUPLED_LEAD_IN = 5;

  private static final double PENALTY_FACTOR = 0.6;

  /** Responses are weak if their variance is below this fraction of the mean square of the rates. */
  private static final double WEAK_RESPONSES = 0.1;

  private static final int TONIC_NEURONS = 20;
  /** Neurons that respond to a cue, for each task. The more there are, the less their single spikes matter. */
  private static final int CUE_NEURONS = 80;
  private static final int MAX_CUE_NEURONS = 240;
  private static final double WEAK_DENSITY_FACTOR = 2;

  private static final String NO_STIMULUS = """

      stimulus.args.sig = 0            # no random stimulus, whose effect would last into the activity to be learned
      """;

  private static final String TONIC = """

      # The mean rates must be precise, because the responses are weak beside them, or because no input corrects them after a cue.
      feedforward_rates.args.tonic = "min(%d, floor(LX/3))" # of the LX neurons, so many always fire at the peak rate
      """.formatted(TONIC_NEURONS);

  private final RatesToLearn rates;
  private final Inputs inputs;
  private final double decayMs;
  private final List<Event> events;
  private final ResponseWidths widths;
  private final boolean keepsCouplings;
  private final boolean weak;
  private final int tonic;

  /**
   * Chooses them for these rates.
   *
   * @param decayMs time constant of the plastic current
   * @param coupled whether the network begins with couplings
   */
  EventInputs(RatesToLearn rates, Inputs inputs, double decayMs, boolean coupled) {
    this.rates = rates;
    this.inputs = inputs;
    this.decayMs = decayMs;
    events = events(rates, inputs);
    ResponseSharpness sharpness = new ResponseSharpness(rates);
    keepsCouplings = coupled && inputs == Inputs.TILED;
    weak = keepsCouplings && sharpness.isWeakerThan(WEAK_RESPONSES);
    tonic = weak || inputs == Inputs.CUES ? TONIC_NEURONS : 0;
    double widestMs = Math.rint(sharpness.widthMs(SHORTEST_MS, LONGEST_MS));
    widths = new ResponseWidths(Math.max(LEAST_WIDTH_MS, Math.rint(FIRST_WIDTH * widestMs)), widestMs);
  }

  /**
   * The events of the trials, and before them the beginning of the window, if something has to be told there: the condition, if the neurons
   * already know it, or else the time, with tiled inputs. In the second case it has one time for all tasks, because it does not tell the
   * task.
   */
  private static List<Event> events(RatesToLearn rates, Inputs inputs) {
    List<Event> events = rates.events();
    double[] ofEachTask = new double[rates.tasks()];
    if (events.isEmpty()) {
      return List.of(new Event(WINDOW_START, ofEachTask));
    }
    if (rates.differBetweenTasks(events.getFirst().earliestMs())) {
      return Stream.concat(Stream.of(new Event(WINDOW_START, ofEachTask)), events.stream()).toList();
    }
    boolean later = Arrays.stream(events.getFirst().timesMs()).anyMatch(time -> time >= rates.rowMs());
    return inputs == Inputs.TILED && later ? Stream.concat(Stream.of(new Event(WINDOW_START, 0)), events.stream()).toList() : events;
  }

  /** The part of the parameter file about these neurons. {@code recurrent}: the part about the others. */
  String parameters(String recurrent) {
    Map<String, String> values = new LinkedHashMap<>();
    List<String> names = events.stream().map(EventInputs::name).toList();
    values.put("events", String.join(", ", names));
    values.put(
        "times",
        IntStream.range(0, names.size()).mapToObj(i -> "    " + names.get(i) + " = " + times(events.get(i)) + reason(events.get(i)))
            .collect(Collectors.joining("\n")));
    int responding = inputs == Inputs.TILED ? tiles() : cues();
    values.put("count", String.valueOf(responding + tonic));
    values.put("lead", RecordedNetwork.ms(Math.rint((keepsCouplings ? COUPLED_LEAD_IN : LEAD_IN) * decayMs)));
    values.put("responses", inputs.name().toLowerCase(Locale.ROOT));
    values.put("narrowest", RecordedNetwork.ms(widths.narrowestMs()));
    values.put("widest", RecordedNetwork.ms(widths.widestMs()));
    values.put("base", inputs == Inputs.TILED ? "1 Hz" : "5 Hz");
    values.put("penalty", "1");
    ExperimentConfig config = ConfigLoader.parse("seed = 1\n" + recurrent + text(values), Path.of("")).experiment();
    values.put(
        "penalty",
        RecordedNetwork.rounded(PENALTY_FACTOR * power(new EventResponses(config, config.generators().feedForwardRates()), config), 1));
    return text(values);
  }

  private String text(Map<String, String> values) {
    return ConfigTemplate.EVENTS.text(values) + (keepsCouplings ? NO_STIMULUS : "") + (tonic > 0 ? TONIC : "");
  }

  private int cues() {
    return Math.min(Math.clamp((long) CUE_NEURONS * rates.tasks(), 2 * CUE_NEURONS, MAX_CUE_NEURONS) * events.size(), MOST);
  }

  /** The number of neurons with tiled responses: in proportion to the number of widths in the longest intervals between events. */
  private int tiles() {
    double count = 0;
    for (int event = 0; event < events.size(); event++) {
      double longest = widths.widestMs();
      for (int task = 0; task < rates.tasks(); task++) {
        double next = event + 1 < events.size() ? time(event + 1, task) : rates.rows() * rates.rowMs();
        longest = Math.max(longest, next - time(event, task));
      }
      count += widths.until(longest);
    }
    double density = Math.max(LEAST_DENSITY, DENSITY_OF_TASK * rates.tasks()) * (weak ? WEAK_DENSITY_FACTOR : 1);
    return (int) Math.clamp(Math.rint(count * density), FEWEST, MOST);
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
      for (int neuron = 0; neuron < config.population().feedForward() - tonic; neuron++) {
        DoubleUnaryOperator rateHz = responses.response(task, neuron);
        double trace = 0;
        for (int row = 0; row < rates.rows(); row++) {
          trace = kept * trace + (1 - kept) * rateHz.applyAsDouble((row + 0.5) * binMs);
          sum += RecordedNetwork.power(trace, decayMs);
        }
      }
    }
    return sum / rates.tasks() / rates.rows();
  }

  /** The column as a name that can stand in a parameter file and means nothing else there. */
  private static String name(Event event) {
    String name = event.column().replaceAll("[^\\p{L}\\p{N}_]+", "_");
    boolean taken = ParameterCatalog.get(name) != null || EventResponses.ARGUMENTS.contains(name) || !Character.isLetter(name.charAt(0));
    return taken ? "at_" + name : name;
  }

  private static String times(Event event) {
    List<String> times = Arrays.stream(event.timesMs()).mapToObj(time -> RecordedNetwork.ms(Math.rint(time))).toList();
    return times.size() == 1 ? times.getFirst() : "[" + String.join(", ", times) + "]";
  }

  /** Explains an event that is not in the recording. */
  private String reason(Event event) {
    boolean added = event.column().equals(WINDOW_START) && events.size() > 1 && event.timesMs().length > 1;
    return added ? " # tells the condition, too: the neurons know it before the first event" : "";
  }
}

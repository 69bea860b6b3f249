package io.entrain.input;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/**
 * Feed-forward neurons that respond to events of a trial, so that the network is told which event happened and, if their responses are
 * tiled, how much time has passed since.
 *
 * <table>
 *   <caption>Arguments</caption>
 *   <tr><td>events</td><td>names of the events, separated by commas</td></tr>
 *   <tr><td>one argument for each name</td><td>time of the event after stim_off, ms: a list with one time for each task, or one time for
 *       all</td></tr>
 *   <tr><td>responses</td><td>tiled: each neuron fires at another time, until the next event or the end of the trial; cues: all fire right
 *       after the event</td></tr>
 *   <tr><td>narrowest</td><td>smallest width of tiled responses, ms. They follow one another from the event itself until the next one, or
 *       until the end of the trial, in the task in which this takes longest. An event has the more neurons, the longer this is</td></tr>
 *   <tr><td>widest</td><td>largest width of tiled responses, ms. They become wider with their latency, up to this limit</td></tr>
 *   <tr><td>tonic</td><td>optional: the number of neurons, the last ones, that respond to no event and always fire at the peak rate.
 *       Their weights give each neuron of the network a constant current</td></tr>
 *   <tr><td>task_coding</td><td>optional: random (default) or one_hot, with which each tiled response belongs to a single task</td></tr>
 *   <tr><td>peak, base</td><td>highest rate of a response, and rate without one</td></tr>
 *   <tr><td>signals</td><td>optional: the number of {@link SignalNeurons}</td></tr>
 * </table>
 *
 * <p>An event with a time for each task also tells the network which task it is: each of its neurons has another gain in each task. Of the
 * neurons that respond to cues, only those of the first such event do so: the recurrent network has to remember the task.
 */
public final class EventResponses implements FeedForwardRates {
  /** Names of the arguments that are no events. */
  public static final Set<String> ARGUMENTS =
      Set.of("events", "responses", "narrowest", "widest", "peak", "base", "tonic", "task_coding", "signals");

  /** A one-hot response is 0 beyond this number of widths from its peak. */
  private static final double EXTENT = 4;

  /** Responses to cues begin this long after the event, ms. */
  private static final double EARLIEST_CUE_MS = 20;

  private static final double LATEST_CUE_MS = 80;

  /** Time constants with which responses to cues decay, ms. */
  private static final double SHORTEST_CUE_MS = 50;

  private static final double LONGEST_CUE_MS = 300;

  private final RandomStream random;
  private final List<double[]> eventsMs;

  /** The number of neurons that respond to events. The others are tonic. */
  private final int neurons;

  private final boolean tiled;
  private final int firstTonic;
  private final boolean oneHot;
  private final ResponseWidths widths;
  private final double peakHz;
  private final double baseHz;
  private final double durationMs;
  private final double rowMs;

  /** The first neuron that responds to each event, and last the number of neurons. */
  private final int[] firstNeurons;

  public EventResponses(ExperimentConfig experiment, PluginConfig args) {
    random = RandomStream.of(experiment.seed(), "event-responses");
    firstTonic = experiment.population().feedForward() - tonicNeurons(args, experiment.population().feedForward());
    neurons = firstTonic - SignalNeurons.count(args, experiment.population().feedForward());
    durationMs = experiment.time().trainDurationMs();
    rowMs = experiment.time().feedForwardInterval() * experiment.time().dtMs();
    widths = new ResponseWidths(args.number("narrowest"), args.number("widest"));
    peakHz = 1000 * args.number("peak");
    baseHz = 1000 * args.number("base");
    String responses = args.text("responses");
    tiled = responses.equals("tiled");
    require(tiled || responses.equals("cues"), "responses = " + responses + ": must be tiled or cues");
    String coding = isSet(args, "task_coding") ? args.text("task_coding") : "random";
    require(coding.equals("random") || coding.equals("one_hot"), "task_coding = " + coding + ": must be random or one_hot");
    oneHot = tiled && coding.equals("one_hot");
    require(
        widths.narrowestMs() > 0 && widths.narrowestMs() <= widths.widestMs(),
        "narrowest = " + widths.narrowestMs() + " ms: must be positive, and at most widest = " + widths.widestMs() + " ms");
    eventsMs = timesOfEvents(args);
    require(
        eventsMs.size() <= neurons || neurons == 0,
        "LX = %d: must be at least the number of events, %d".formatted(neurons, eventsMs.size()));
    firstNeurons = shares();
  }

  /** Whether an optional argument is given. If an event has its name, the value is the time of that event. */
  static boolean isSet(PluginConfig args, String name) {
    return args.args().containsKey(name) && !eventNames(args).contains(name);
  }

  private static List<String> eventNames(PluginConfig args) {
    return Arrays.stream(args.text("events").split(",")).map(String::strip).toList();
  }

  /** The times of each event that the arguments name. */
  static List<double[]> timesOfEvents(PluginConfig args) {
    return eventNames(args).stream().map(name -> {
      require(args.args().containsKey(name), "events = " + args.text("events") + ": there is no argument " + name + " with its time");
      return args.numbers(name);
    }).toList();
  }

  static int tonicNeurons(PluginConfig args, int all) {
    if (!isSet(args, "tonic") || all == 0) {
      return 0;
    }
    int tonic = args.integer("tonic");
    require(
        tonic >= 0 && tonic <= Math.max(0, all - eventNames(args).size()),
        "tonic = %d: must be at least 0, and leave one of the LX = %d neurons for each event".formatted(tonic, all));
    return tonic;
  }

  /** The first neuron of each event, and the number of neurons: events share them in proportion to the number of widths. */
  private int[] shares() {
    double[] until = new double[eventsMs.size() + 1];
    for (int event = 0; event < eventsMs.size(); event++) {
      until[event + 1] = until[event] + sequences(event) * widths.until(longestMs(event));
    }
    return IntStream.rangeClosed(0, eventsMs.size()).map(event -> {
      long share = Math.round(neurons * until[event] / until[until.length - 1]);
      return (int) Math.max(event, Math.min(share, neurons - eventsMs.size() + event));
    }).toArray();
  }

  /** The number of separate sequences of responses to an event. Its neurons belong to them in turn. */
  private int sequences(int event) {
    return oneHot ? eventsMs.get(event).length : 1;
  }

  static void require(boolean valid, String message) {
    if (!valid) {
      throw refusal(message);
    }
  }

  private static ConfigException refusal(String message) {
    return new ConfigException("feedforward_rates.args: " + message);
  }

  @Override
  public boolean differsBetweenTasks() {
    return true;
  }

  @Override
  public void draw(int neuron, double[] rows) {
    draw(0, neuron, rows);
  }

  @Override
  public void draw(int task, int neuron, double[] rows) {
    DoubleUnaryOperator rate = response(task, neuron);
    for (int row = 0; row < rows.length; row++) {
      rows[row] = rate.applyAsDouble((row + 0.5) * rowMs);
    }
  }

  /** The rate of a feed-forward neuron in a task, Hz, as a function of the time after stim_off, ms. */
  public DoubleUnaryOperator response(int task, int neuron) {
    if (neuron >= neurons) {
      return _ -> neuron < firstTonic ? 0 : peakHz;
    }
    int event = 0;
    while (firstNeurons[event + 1] <= neuron) {
      event++;
    }
    double startMs = time(event, task);
    int index = neuron - firstNeurons[event];
    int sequences = sequences(event);
    if (index % sequences != task % sequences) {
      return _ -> baseHz;
    }
    int count = Math.ceilDiv(firstNeurons[event + 1] - firstNeurons[event] - index % sequences, sequences);
    int position = index / sequences;
    double place = count == 1 ? 0 : position / (count - 1.0);
    double gain = tellsTask(event) && !oneHot ? random.sequence(neuron, task).nextUniform() : 1;
    if (!tiled) {
      return cue(startMs, neuron, place, peakHz * gain);
    }
    return tile(startMs, place * widths.until(longestMs(event)), peakHz * gain);
  }

  /** {@code count}: number of widths between the event and the response. */
  private DoubleUnaryOperator tile(double startMs, double count, double heightHz) {
    double latencyMs = widths.latencyMs(count);
    double widthMs = widths.at(latencyMs);
    return timeMs -> {
      double late = (timeMs - startMs - latencyMs) / widthMs;
      return timeMs < startMs || (oneHot && Math.abs(late) > EXTENT) ? baseHz : baseHz + heightHz * StrictMath.exp(-late * late / 2);
    };
  }

  /** The longest time in any task from an event to the next one, or to the end of the trial; at least the width of a response. */
  private double longestMs(int event) {
    int tasks = eventsMs.stream().mapToInt(times -> times.length).max().orElseThrow();
    double longest = widths.widestMs();
    for (int task = 0; task < tasks; task++) {
      double next = event + 1 < eventsMs.size() ? time(event + 1, task) : durationMs;
      longest = Math.max(longest, next - time(event, task));
    }
    return longest;
  }

  private boolean tellsTask(int event) {
    return eventsMs.get(event).length > 1 && (tiled || eventsMs.subList(0, event).stream().allMatch(times -> times.length == 1));
  }

  private DoubleUnaryOperator cue(double startMs, int neuron, double place, double heightHz) {
    double latencyMs = EARLIEST_CUE_MS + (LATEST_CUE_MS - EARLIEST_CUE_MS) * random.sequence(neuron, -1).nextUniform();
    double decayMs = SHORTEST_CUE_MS * StrictMath.pow(LONGEST_CUE_MS / SHORTEST_CUE_MS, place);
    return timeMs -> {
      double late = timeMs - startMs - latencyMs;
      return late < 0 ? baseHz : baseHz + heightHz * StrictMath.exp(-late / decayMs);
    };
  }

  private double time(int event, int task) {
    double[] times = eventsMs.get(event);
    if (times.length != 1 && task >= times.length) {
      throw refusal("event %d has %d times: there is a condition %d".formatted(event + 1, times.length, task + 1));
    }
    return times[times.length == 1 ? 0 : task];
  }
}

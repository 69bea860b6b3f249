package io.entrain.input;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Feed-forward neurons that each fire one brief pulse at an event, and a last one that fires all the time. The first event with a time for
 * each task has one neuron for each task, and so tells the task; every other event has a single neuron. The pulse of an event at time 0
 * fills {@code lead_in}, and ends with the first row of the rates.
 *
 * <table>
 *   <caption>Arguments</caption>
 *   <tr><td>events, and one argument for each name</td><td>as for {@link EventResponses}</td></tr>
 *   <tr><td>duration</td><td>of the pulse of an event after time 0, ms</td></tr>
 *   <tr><td>peak</td><td>rate during a pulse, and of the last neuron</td></tr>
 *   <tr><td>jitter</td><td>optional: training changes the interval before each event by up to this fraction</td></tr>
 *   <tr><td>mixtures</td><td>optional: pairs of tasks whose mixtures are trained, too, such as {@code "1&2, 2&3"}</td></tr>
 *   <tr><td>signals</td><td>optional: the number of {@link SignalNeurons}</td></tr>
 * </table>
 */
public final class EventPulses implements FeedForwardRates {
  /** Names of the arguments that are no events. */
  public static final Set<String> ARGUMENTS = Set.of("events", "duration", "peak", "jitter", "mixtures", "signals");
  public static final int MAX_DURATION_MS = 100;
  private static final int ALL_TASKS = -1;
  private static final Pattern PAIR = Pattern.compile(" *([1-9]\\d{0,8})&([1-9]\\d{0,8}) *");

  /** {@code task}: the only one in which the neuron fires, or {@link #ALL_TASKS}. */
  private record Pulse(int event, double[] timesMs, int task) {
    double startMs(int inTask) {
      EventResponses.require(
          timesMs.length == 1 || inTask < timesMs.length,
          "an event has %d times: there is a condition %d".formatted(timesMs.length, inTask + 1));
      return timesMs[timesMs.length == 1 ? 0 : inTask];
    }
  }

  /** Two tasks, from 0, whose mixtures are trained. */
  public record Mixture(int first, int second) {}

  private final List<double[]> eventsMs;
  private final List<Pulse> pulses;
  private final int tonicNeuron;
  private final double durationMs;
  private final double peakHz;
  private final double rowMs;
  private final double jitter;
  private final List<Mixture> mixtures;

  public EventPulses(ExperimentConfig experiment, PluginConfig args) {
    eventsMs = EventResponses.timesOfEvents(args);
    pulses = pulses(eventsMs);
    jitter = EventResponses.isSet(args, "jitter") ? args.number("jitter") : 0;
    mixtures = EventResponses.isSet(args, "mixtures") ? mixtures(args.text("mixtures"), tasks()) : List.of();
    durationMs = args.number("duration");
    peakHz = 1000 * args.number("peak");
    rowMs = experiment.time().feedForwardInterval() * experiment.time().dtMs();
    int neurons = experiment.population().feedForward();
    double leadInMs = experiment.time().leadInMs();
    tonicNeuron = pulses.size() + SignalNeurons.count(args, neurons);
    EventResponses.require(
        neurons == tonicNeuron + 1, "LX = %d: must be %d, one neuron for each pulse and a tonic one".formatted(neurons, tonicNeuron + 1));
    EventResponses.require(peakHz > 0, "peak = " + peakHz + " Hz: must be positive");
    EventResponses.require(
        durationMs >= rowMs && durationMs <= MAX_DURATION_MS,
        "duration = %s ms: must be from feedforward_every = %s ms to %d ms".formatted(durationMs, rowMs, MAX_DURATION_MS));
    EventResponses.require(
        leadInMs + rowMs <= MAX_DURATION_MS,
        "lead_in = %s ms: must be at most %s ms, because the first pulse lasts as long".formatted(leadInMs, MAX_DURATION_MS - rowMs));
    EventResponses.require(jitter() >= 0 && jitter() < 1, "jitter = " + jitter() + ": must be at least 0, and below 1");
  }

  /** The pulses of a network that has them; see {@link #areInputsOf}. */
  public static EventPulses of(ExperimentConfig config) {
    return new EventPulses(config, config.generators().feedForwardRates());
  }

  private static List<Mixture> mixtures(String text, int tasks) {
    List<Mixture> mixtures = new ArrayList<>();
    for (String part : text.isBlank() ? List.<String>of() : List.of(text.split(",", -1))) {
      Matcher pair = PAIR.matcher(part);
      Mixture mixture =
          pair.matches() ? new Mixture(Integer.parseInt(pair.group(1)) - 1, Integer.parseInt(pair.group(2)) - 1) : new Mixture(0, 0);
      EventResponses.require(
          mixture.first != mixture.second && Math.max(mixture.first, mixture.second) < tasks,
          "mixtures = \"%s\": must be pairs of different conditions from 1 to %d, such as \"1&2, 2&3\"".formatted(text, tasks));
      mixtures.add(mixture);
    }
    return mixtures;
  }

  /** Whether a network has these inputs. */
  public static boolean areInputsOf(ExperimentConfig config) {
    return config.generators().feedForwardRates().plugin().equals(EventPulses.class.getName());
  }

  /** The number of feed-forward neurons for events with these times. */
  public static int neurons(List<double[]> eventsMs) {
    return pulses(eventsMs).size() + 1;
  }

  private static List<Pulse> pulses(List<double[]> eventsMs) {
    List<Pulse> pulses = new ArrayList<>();
    for (int event = 0; event < eventsMs.size(); event++) {
      double[] timesMs = eventsMs.get(event);
      if (timesMs.length > 1 && pulses.stream().allMatch(pulse -> pulse.task == ALL_TASKS)) {
        for (int task = 0; task < timesMs.length; task++) {
          pulses.add(new Pulse(event, timesMs, task));
        }
      } else {
        pulses.add(new Pulse(event, timesMs, ALL_TASKS));
      }
    }
    return pulses;
  }

  /** The number of tasks that the pulses tell apart. */
  public int tasks() {
    return (int) Math.max(1, pulses.stream().filter(pulse -> pulse.task != ALL_TASKS).count());
  }

  public int events() {
    return eventsMs.size();
  }

  /** The time of an event in a task, ms after stim_off. */
  public double timeMs(int event, int task) {
    return new Pulse(event, eventsMs.get(event), task).startMs(task);
  }

  /** The fraction by which training changes the interval before an event at most. */
  public double jitter() {
    return jitter;
  }

  public List<Mixture> mixtures() {
    return mixtures;
  }

  /** The fraction of the pulse of an event which has passed at a time after stim_off. */
  public double passedFraction(int event, int task, double timeMs) {
    double startMs = timeMs(event, task);
    return startMs <= 0 ? 1 : Math.clamp((timeMs - startMs) / durationMs, 0, 1);
  }

  /** The fraction of the pulse that tells a task which has passed at a time after stim_off; 0 if there is no such pulse. */
  public double toldFraction(int task, double timeMs) {
    return pulses.stream().filter(pulse -> pulse.task == task).mapToDouble(pulse -> passedFraction(pulse.event, task, timeMs)).sum();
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
    draw(task, neuron, new double[events()], rows);
  }

  /** The same for a trial in which each event comes so much later than usual, ms. */
  public void draw(int task, int neuron, double[] laterMs, double[] rows) {
    Arrays.fill(rows, neuron == tonicNeuron ? peakHz : 0);
    if (neuron < pulses.size() && (pulses.get(neuron).task == task || pulses.get(neuron).task == ALL_TASKS)) {
      double startMs = pulses.get(neuron).startMs(task) + laterMs[pulses.get(neuron).event];
      int first = (int) Math.clamp(Math.ceil(startMs / rowMs), 0, rows.length);
      Arrays.fill(rows, first, first == 0 ? 1 : Math.min(rows.length, first + (int) (durationMs / rowMs)), peakHz);
    }
  }
}

package io.entrain.input;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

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
 * </table>
 */
public final class EventPulses implements FeedForwardRates {
  /** Names of the arguments that are no events. */
  public static final Set<String> ARGUMENTS = Set.of("events", "duration", "peak");
  public static final int MAX_DURATION_MS = 100;
  private static final int ALL_TASKS = -1;

  /** {@code task}: the only one in which the neuron fires, or {@link #ALL_TASKS}. */
  private record Pulse(double[] timesMs, int task) {
    double startMs(int inTask) {
      EventResponses.require(
          timesMs.length == 1 || inTask < timesMs.length,
          "an event has %d times: there is a task %d".formatted(timesMs.length, inTask + 1));
      return timesMs[timesMs.length == 1 ? 0 : inTask];
    }
  }

  private final List<Pulse> pulses;
  private final double durationMs;
  private final double peakHz;
  private final double rowMs;

  public EventPulses(ExperimentConfig experiment, PluginConfig args) {
    pulses = pulses(EventResponses.timesOfEvents(args));
    durationMs = args.number("duration");
    peakHz = 1000 * args.number("peak");
    rowMs = experiment.time().feedForwardInterval() * experiment.time().dtMs();
    int neurons = experiment.population().feedForward();
    double leadInMs = experiment.time().leadInMs();
    EventResponses.require(
        neurons == pulses.size() + 1,
        "LX = %d: must be %d, one neuron for each pulse and a tonic one".formatted(neurons, pulses.size() + 1));
    EventResponses.require(peakHz > 0, "peak = " + peakHz + " Hz: must be positive");
    EventResponses.require(
        durationMs >= rowMs && durationMs <= MAX_DURATION_MS,
        "duration = %s ms: must be from feedforward_every = %s ms to %d ms".formatted(durationMs, rowMs, MAX_DURATION_MS));
    EventResponses.require(
        leadInMs + rowMs <= MAX_DURATION_MS,
        "lead_in = %s ms: must be at most %s ms, because the first pulse lasts as long".formatted(leadInMs, MAX_DURATION_MS - rowMs));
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
    for (double[] timesMs : eventsMs) {
      if (timesMs.length > 1 && pulses.stream().allMatch(pulse -> pulse.task == ALL_TASKS)) {
        IntStream.range(0, timesMs.length).forEach(task -> pulses.add(new Pulse(timesMs, task)));
      } else {
        pulses.add(new Pulse(timesMs, ALL_TASKS));
      }
    }
    return pulses;
  }

  /** The fraction of the pulse that tells a task which has passed at a time after stim_off; 0 if there is no such pulse. */
  public double toldFraction(int task, double timeMs) {
    return pulses.stream().filter(pulse -> pulse.task == task).mapToDouble(pulse -> pulse.startMs(task))
        .map(startMs -> startMs <= 0 ? 1 : Math.clamp((timeMs - startMs) / durationMs, 0, 1)).sum();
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
    boolean tonic = neuron == pulses.size();
    Arrays.fill(rows, tonic ? peakHz : 0);
    if (!tonic && (pulses.get(neuron).task == task || pulses.get(neuron).task == ALL_TASKS)) {
      int first = (int) Math.clamp(Math.ceil(pulses.get(neuron).startMs(task) / rowMs), 0, rows.length);
      Arrays.fill(rows, first, first == 0 ? 1 : Math.min(rows.length, first + (int) (durationMs / rowMs)), peakHz);
    }
  }
}

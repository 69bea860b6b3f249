package io.entrain.perturbation;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.input.SparseRates;
import io.entrain.input.SparseRates.Row;
import io.entrain.recordings.RecordedTrials;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rates of neurons in trials with other events or conditions, computed from those that belong to the learned ones. Neurons wait for a
 * later event at their mean rates of the last {@value #KNOWN_MS} ms, and do the same beyond the end of the learned trials. An earlier event
 * cuts short what precedes it.
 */
final class ChangedInputs {
  private static final double KNOWN_MS = 200;
  /** The mean time of the event that trials are aligned to differs from its exact time by less than this. */
  private static final double ROUNDING_MS = 1e-3;

  private final InputChange change;
  private final int tasks;
  private final double durationMs;
  private final Optional<RecordedTrials> trials;

  /**
   * @param durationMs length of the trials after the end of the stimulus
   * @param trials the trials that the network has learned; empty if nothing is known of them
   * @throws ConfigException if there is no such event, or no such task
   */
  ChangedInputs(InputChange change, int tasks, double durationMs, Optional<RecordedTrials> trials) {
    this.change = change;
    this.tasks = tasks;
    this.durationMs = durationMs;
    this.trials = trials;
    switch (change) {
      case InputChange.Shift shift -> IntStream.range(0, tasks).forEach(task -> checkShift(shift, task));
      case InputChange.Strength strength -> IntStream.range(0, tasks).forEach(task -> checkStrength(strength, task));
      case InputChange.Mix mix -> shares(mix);
    }
  }

  private ConfigException wrong(String reason) {
    return new ConfigException(change.option() + " " + change.condition() + ": " + reason);
  }

  /** The time of an event in a task, ms after the end of the stimulus. */
  double eventMs(String event, int task) {
    RecordedTrials known =
        trials.filter(recorded -> !recorded.events().isEmpty())
            .orElseThrow(() -> wrong("the network has learned no recorded trials with events"));
    double[] times =
        known.timesMs(event).orElseThrow(() -> wrong("there is no such event; there are " + String.join(", ", known.names())));
    return times[Math.min(task, times.length - 1)];
  }

  /**
   * The last event before another one in a task, or the beginning of the trial. The rounded time of the event itself must not keep it from
   * coming earlier. For other changes it counts, so that stored networks predict what they have predicted before.
   */
  private double previousMs(double eventMs, int task) {
    double toleranceMs = change instanceof InputChange.Shift shift && shift.laterMs() < 0 ? ROUNDING_MS : 0;
    return eventsMs(task).filter(time -> time < eventMs - toleranceMs).max().orElse(0);
  }

  /** The next event after another one in a task, or the end of the trial. */
  private double nextMs(double eventMs, int task) {
    return eventsMs(task).filter(time -> time > eventMs + ROUNDING_MS).min().orElse(durationMs);
  }

  private DoubleStream eventsMs(int task) {
    return trials.stream().flatMap(known -> known.events().values().stream()).mapToDouble(times -> times[Math.min(task, times.length - 1)]);
  }

  private void checkShift(InputChange.Shift shift, int task) {
    double eventMs = eventMs(shift.event(), task);
    double shiftedMs = eventMs + shift.laterMs();
    double previousMs = previousMs(eventMs, task);
    if (eventMs <= 0 || shiftedMs <= previousMs || shiftedMs >= durationMs) {
      throw wrong(
          String.format(
              Locale.ROOT, "the event must still come after the one before it and within the trial, so by %.0f to %.0f ms",
              previousMs - eventMs, durationMs - eventMs));
    }
  }

  private void checkStrength(InputChange.Strength strength, int task) {
    double eventMs = eventMs(strength.event(), task);
    if (eventMs <= 0 || eventMs >= durationMs) {
      throw wrong("the trials of the network must begin before this event; convert with an earlier --window");
    }
  }

  /** The share of each task, by its number. */
  double[] shares(InputChange.Mix mix) {
    double[] shares = new double[tasks];
    for (Map.Entry<String, Double> share : mix.shares().entrySet()) {
      shares[task(share.getKey())] += share.getValue();
    }
    return shares;
  }

  /** The task that a user has named: by its number, its condition or a value in it. */
  private int task(String name) {
    List<String> conditions = trials.map(RecordedTrials::conditions).orElse(List.of());
    List<Integer> named = new ArrayList<>();
    for (int task = 0; task < Math.min(tasks, conditions.size()); task++) {
      String condition = conditions.get(task);
      boolean isNamed = Stream.concat(Stream.of(condition), Arrays.stream(condition.split(",|=")))
          .anyMatch(part -> part.strip().equalsIgnoreCase(name));
      if (isNamed) {
        named.add(task);
      }
    }
    if (named.size() == 1) {
      return named.getFirst();
    }
    if (named.isEmpty() && name.matches("\\d{1,9}") && Integer.parseInt(name) >= 1 && Integer.parseInt(name) <= tasks) {
      return Integer.parseInt(name) - 1;
    }
    throw wrong(
        (named.isEmpty() ? "there is no condition " + name : name + " names several conditions") + "; there are "
            + IntStream.range(0, tasks).mapToObj(task -> (task + 1) + (task < conditions.size() ? " (" + conditions.get(task) + ")" : ""))
                .collect(Collectors.joining(", ")));
  }

  /** When the change begins in the first task that it changes, ms after the end of the stimulus. */
  double beginMs() {
    return IntStream.range(0, tasks).mapToDouble(task -> switch (change) {
      case InputChange.Shift(String event, double laterMs) -> eventMs(event, task) + Math.min(0, laterMs);
      case InputChange.Strength(String event, double _) -> eventMs(event, task);
      case InputChange.Mix _ -> 0;
    }).min().orElse(0);
  }

  /**
   * The rates with the change.
   *
   * @param learned the rates in the learned trials: a table for each task, or one for all
   * @param rowMs time between two rows
   */
  List<SparseRates> of(List<SparseRates> learned, double rowMs) {
    IntFunction<SparseRates> own = task -> learned.get(Math.min(task, learned.size() - 1));
    return switch (change) {
      case InputChange.Shift shift ->
          IntStream.range(0, tasks).mapToObj(task -> shifted(shift, task, own.apply(task), rowMs)).toList();
      case InputChange.Strength strength ->
          IntStream.range(0, tasks).mapToObj(task -> weakened(strength, task, own.apply(task), rowMs)).toList();
      case InputChange.Mix mix -> Collections.nCopies(tasks, SparseRates.mixture(learned, shares(mix)));
    };
  }

  /** As {@link #of}, for neurons that fire at most one pulse in a trial. A pulse moves or changes its height, but keeps its duration. */
  List<SparseRates> ofPulses(List<SparseRates> learned, double rowMs) {
    return change instanceof InputChange.Mix
        ? of(learned, rowMs)
        : IntStream.range(0, tasks).mapToObj(task -> changedPulses(task, learned.get(task), rowMs)).toList();
  }

  private SparseRates changedPulses(int task, SparseRates rates, double rowMs) {
    return SparseRates.ofColumns(rates.neurons(), rates.rows().length, rates.precision(), (rows, neuron) -> {
      int first = IntStream.range(0, rows.length).filter(row -> rates.get(row, neuron) > 0).findFirst().orElse(0);
      int later = first > 0 && change instanceof InputChange.Shift(String event, double laterMs) && first + 1 > eventMs(event, task) / rowMs
          ? rows(laterMs, rowMs)
          : 0;
      double factor = first > 0 && change instanceof InputChange.Strength(String event, double strength)
          && Math.abs(first - eventMs(event, task) / rowMs) < 1
              ? strength
              : 1;
      for (int row = Math.max(0, later); row < rows.length + Math.min(0, later); row++) {
        rows[row] = factor * rates.get(row - later, neuron);
      }
    });
  }

  private SparseRates shifted(InputChange.Shift shift, int task, SparseRates rates, double rowMs) {
    Row[] learned = rates.rows();
    double eventMs = eventMs(shift.event(), task);
    int first = Math.clamp(rows(eventMs, rowMs), 1, learned.length);
    int later = rows(shift.laterMs(), rowMs);
    Row waiting = before(rates, first, previousMs(eventMs, task), rowMs);
    Row last = mean(rates, learned.length - rows(KNOWN_MS, rowMs), learned.length);
    return new SparseRates(rates.neurons(), IntStream.range(0, learned.length).mapToObj(row -> {
      if (row < first + later) {
        return row < first ? learned[row] : waiting;
      }
      return row - later < learned.length ? learned[row - later] : last;
    }).toArray(Row[]::new));
  }

  private SparseRates weakened(InputChange.Strength strength, int task, SparseRates rates, double rowMs) {
    double eventMs = eventMs(strength.event(), task);
    int first = rows(eventMs, rowMs);
    int end = Math.min(rates.rows().length, rows(nextMs(eventMs, task), rowMs));
    Row[] rows = rates.rows().clone();
    Row before = before(rates, first, previousMs(eventMs, task), rowMs);
    for (int row = first; row < end; row++) {
      rows[row] = rates.weightedSum(List.of(rows[row], before), strength.strength(), 1 - strength.strength());
    }
    return new SparseRates(rates.neurons(), rows);
  }

  /** The mean rates before the first row of an event, but after the previous event. */
  private static Row before(SparseRates rates, int first, double previousMs, double rowMs) {
    int quiet = Math.max(rows(previousMs, rowMs), first - rows(KNOWN_MS, rowMs));
    return mean(rates, Math.min(quiet, first - 1), first);
  }

  private static int rows(double ms, double rowMs) {
    return (int) Math.rint(ms / rowMs);
  }

  private static Row mean(SparseRates rates, int from, int end) {
    int first = Math.max(0, from);
    return rates.weightedSum(Arrays.asList(rates.rows()).subList(first, end), Vectors.of(end - first, _ -> 1.0 / (end - first)));
  }
}

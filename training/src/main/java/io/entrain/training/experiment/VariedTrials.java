package io.entrain.training.experiment;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.input.EventPulses;
import io.entrain.input.SparseRates;
import io.entrain.network.NeuronTable;
import io.entrain.training.metrics.RecordedUnits;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The training trials of a network with pulses: its tasks with jittered events, and in some loops mixed with another task (data
 * augmentation). A network that sees each task only as it was recorded learns when events come, and ignores their pulses.
 *
 * <p>A trial depends only on the number of its loop, and the target of a neuron only on its own targets, so all shards agree. Shifts and
 * shares come from low-discrepancy sequences, which cover their range evenly in few loops. Tasks with a stimulation stay as they are.
 */
public final class VariedTrials {
  /** The steps of these sequences from one loop of a task to its next one, from task to task, and from event to event. */
  private static final double ROUND_STEP = (Math.sqrt(5) - 1) / 2;
  private static final double TASK_STEP = Math.sqrt(2) - 1;
  private static final double EVENT_STEP = Math.sqrt(3) - 1;

  /** The smallest share of the other task in a mixture. The largest is a half, because that task has its own loops. */
  private static final double MIN_SHARE = 0.35;
  /** The fraction of the loops with a mixture. More of them improve mixed responses, and cost the tasks themselves. */
  private static final double MIXED_LOOPS = 0.4;
  /** With less guidance, the first mixed trials fall into one task, and the network learns wrong targets for the activity of that task. */
  private static final double MIXED_GUIDANCE = 0.3;

  private final ExperimentConfig config;
  private final List<TaskTables> tasks;
  private final List<TaskTables> controls;
  private final EventIntervals intervals;
  private final EventPulses pulses;

  /** What a loop trains, and the part of the target that neurons see in it. */
  public record Trial(TaskTables tables, double guidance) {}

  private VariedTrials(Experiment network) {
    config = network.config();
    tasks = network.trainedTasks();
    controls = network.undisturbed().tasks();
    intervals = new EventIntervals(network);
    pulses = intervals.pulses();
  }

  /** Empty if the network is always trained in its tasks as they are. */
  public static Optional<VariedTrials> of(Experiment network) {
    boolean varies = EventPulses.areInputsOf(network.config())
        && (EventPulses.of(network.config()).jitter() > 0 || !EventPulses.of(network.config()).mixtures().isEmpty());
    return varies ? Optional.of(new VariedTrials(network)) : Optional.empty();
  }

  /** The trial of a loop, from 1. {@code task}: its index among the trained tasks. {@code guidance}: the planned one. */
  public Trial of(int loop, int task, double guidance) {
    if (task >= controls.size()) {
      return new Trial(tasks.get(task), guidance);
    }
    int round = (loop - 1) / tasks.size();
    int[] longer = new int[pulses.events()];
    for (int event = 0; event < longer.length; event++) {
      double place = 2 * ((round * ROUND_STEP + task * TASK_STEP + event * EVENT_STEP) % 1) - 1;
      longer[event] = (int) Math.rint(place * (place < 0 ? intervals.maxEarlier(event) : intervals.maxLater(event)));
    }
    TaskTables own = shifted(task, longer);
    int[] partners = pulses.mixtures().stream().filter(pair -> pair.first() == task || pair.second() == task)
        .mapToInt(pair -> pair.first() + pair.second() - task).filter(other -> other < controls.size()).toArray();
    int turn = (int) Math.round(round * MIXED_LOOPS);
    if (partners.length == 0 || Math.round((round + 1) * MIXED_LOOPS) == turn) {
      return new Trial(own, guidance);
    }
    int partner = partners[turn % partners.length];
    double share = MIN_SHARE + (0.5 - MIN_SHARE) * ((turn * ROUND_STEP + task * TASK_STEP) % 1);
    return new Trial(mixed(own, shifted(partner, longer), share), guidance > 0 ? Math.max(guidance, MIXED_GUIDANCE) : 0);
  }

  /** A task in which the interval before each event is longer by this number of rows, which may be negative. */
  private TaskTables shifted(int task, int[] longer) {
    double[] laterMs = new double[longer.length];
    for (int event = 0; event < longer.length; event++) {
      laterMs[event] = (event == 0 ? 0 : laterMs[event - 1]) + longer[event] * config.time().learnEveryMs();
    }
    SparseRates usual = controls.get(task).feedForwardRates();
    SparseRates rates = SparseRates
        .ofColumns(
            usual.neurons(), usual.rows().length, usual.precision(), (ratesHz, neuron) -> pulses.draw(task, neuron, laterMs, ratesHz));
    return controls.get(task).with(rates).withTargets(shiftedTargets(task, longer));
  }

  /**
   * Targets hold their last value while an event is late. After an early one, they begin where they are, and their difference from the
   * usual response decays as a synaptic current does.
   */
  private NeuronTable shiftedTargets(int task, int[] longer) {
    RealArray[] usual = controls.get(task).targets().rows();
    RealArray[] shifted = emptyLike(controls.get(task).targets());
    int begin = 0;
    for (int interval = 0; interval < intervals.count() && begin < usual.length; interval++) {
      int first = intervals.first(task, interval);
      int end = intervals.end(task, interval);
      int length = Math.min(usual.length - begin, interval < longer.length ? end - first + longer[interval] : usual.length);
      for (int row = 0; row < length; row++) {
        RealArray response = usual[Math.min(first + row, end - 1)];
        double left = StrictMath.exp(-(row + 1) / intervals.rowsPerTau());
        for (int column = 0; column < response.length(); column++) {
          double difference = begin == 0 ? 0 : shifted[begin - 1].get(column) - usual[first - 1].get(column);
          shifted[begin + row].set(column, response.get(column) + left * difference);
        }
      }
      begin += length;
    }
    return new NeuronTable(controls.get(task).targets().neurons(), shifted);
  }

  private TaskTables mixed(TaskTables own, TaskTables other, double share) {
    NeuronTable targets = weightedMean(own.targets(), other.targets(), share);
    int firstHidden = Math.max(RecordedUnits.of(config).count(), targets.neurons().from());
    for (int neuron = firstHidden; neuron < targets.neurons().to(); neuron++) {
      restoreVariance(targets, neuron, own.targets(), other.targets(), share);
    }
    return own.with(SparseRates.mixture(List.of(own.feedForwardRates(), other.feedForwardRates()), 1 - share, share)).withTargets(targets);
  }

  /**
   * The mean of two different targets varies less than either, so a hidden neuron would fire less, against the inhibition that keeps the
   * total rate in place. This scales its deviations from its usual mean, in the rows in which the two targets differ.
   */
  private void restoreVariance(NeuronTable mixed, int neuron, NeuronTable own, NeuronTable other, double share) {
    int rows = mixed.rows().length;
    double mean = 0;
    for (TaskTables task : controls) {
      for (int row = 0; row < rows; row++) {
        mean += task.targets().get(row, neuron) / (rows * controls.size());
      }
    }
    int first = 0;
    while (first < rows && own.get(first, neuron) == other.get(first, neuron)) {
      first++;
    }
    double kept = 0;
    double lost = 0;
    for (int row = first; row < rows; row++) {
      double deviation = mixed.get(row, neuron) - mean;
      double difference = own.get(row, neuron) - other.get(row, neuron);
      kept += deviation * deviation;
      lost += share * (1 - share) * difference * difference;
    }
    double scale = kept > 0 ? Math.sqrt(1 + lost / kept) : 1;
    for (int row = first; row < rows; row++) {
      mixed.rows()[row].set(mixed.column(neuron), mean + scale * (mixed.get(row, neuron) - mean));
    }
  }

  private static NeuronTable weightedMean(NeuronTable own, NeuronTable other, double share) {
    RealArray[] rows = emptyLike(own);
    for (int row = 0; row < rows.length; row++) {
      for (int column = 0; column < rows[row].length(); column++) {
        rows[row].set(column, (1 - share) * own.rows()[row].get(column) + share * other.rows()[row].get(column));
      }
    }
    return new NeuronTable(own.neurons(), rows);
  }

  private static RealArray[] emptyLike(NeuronTable table) {
    return Arrays.stream(table.rows()).map(row -> RealArray.allocate(row.precision(), row.length())).toArray(RealArray[]::new);
  }
}

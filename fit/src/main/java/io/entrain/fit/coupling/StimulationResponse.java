package io.entrain.fit.coupling;

import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.linalg.Vectors;
import io.entrain.input.TransferFunction;
import io.entrain.perturbation.Estimate;
import io.entrain.recordings.Stimulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What a stimulation changed in the recorded neurons, on average over its trials and the time that it lasted. */
public final class StimulationResponse {
  /** The rate of a noisy neuron is about a power of its input (Miller and Troyer 2002, J Neurophysiol 87:653). */
  private static final double TRANSFER_EXPONENT = 3;

  private final Stimulation stimulation;
  private final List<Stimulation> tasks;

  /** For each trial, the rate of each neuron less its mean in the undisturbed trials of the same condition, 1/ms. */
  private final List<double[]> trials = new ArrayList<>();

  /** The same differences in each bin of the trial, summed over the trials, [neuron][bin], spikes. */
  private final double[][] sums;

  /** The undisturbed rate of each neuron in the time of the stimulation, summed over the trials, 1/ms. */
  private final double[] baselineSums;

  private final int from;
  private final int to;
  private int controlTrials;

  private StimulationResponse(BinnedTrials all, List<Stimulation> tasks) {
    stimulation = tasks.getFirst();
    sums = new double[all.neurons()][all.bins()];
    baselineSums = new double[all.neurons()];
    from = stimulation.firstRow(SpikeCounts.BIN_MS, all.bins());
    to = stimulation.endRow(SpikeCounts.BIN_MS, all.bins());
    this.tasks = tasks.stream().filter(task -> all.ofTask(task.undisturbed()).length > 0).toList();
    this.tasks.forEach(task -> add(all, task));
  }

  /** The responses to all stimulations that have at least two trials. {@code recording}: also the undisturbed trials. */
  public static List<StimulationResponse> of(SpikeTrains recording, List<Stimulation> stimulations) {
    return stimulations.isEmpty() ? List.of() : of(BinnedTrials.of(recording), stimulations);
  }

  /** Tasks in which the stimulation began or ended at other times are not pooled. */
  static List<StimulationResponse> of(BinnedTrials all, List<Stimulation> stimulations) {
    Function<Stimulation, List<Object>> key =
        each -> List.of(each.name(), Math.round(each.fromMs() / SpikeCounts.BIN_MS), Math.round(each.toMs() / SpikeCounts.BIN_MS));
    return stimulations.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).values().stream()
        .map(tasks -> new StimulationResponse(all, tasks)).filter(response -> response.trials.size() > 1).toList();
  }

  private void add(BinnedTrials all, Stimulation task) {
    double[][] control = all.mean(task.undisturbed());
    int[] own = all.ofTask(task.task());
    int[] observed = all.observed(own);
    int[] controls = all.observed(all.ofTask(task.undisturbed()));
    for (int trial : own) {
      double[][] change = new double[all.neurons()][all.bins()];
      all.counts().get(trial).addTo(change, 1);
      for (int neuron = 0; neuron < change.length; neuron++) {
        Vectors.addScaled(change[neuron], control[neuron], -1);
        // The trials in which a neuron was observed stand for the others, too.
        double weight = all.observation().observes(trial, neuron) && controls[neuron] > 0 ? (double) own.length / observed[neuron] : 0;
        change[neuron] = Arrays.stream(change[neuron]).map(difference -> weight * difference).toArray();
        Vectors.addScaled(sums[neuron], change[neuron], 1);
      }
      trials.add(during(change, 1 / SpikeCounts.BIN_MS));
    }
    Vectors.addScaled(baselineSums, during(control, 1 / SpikeCounts.BIN_MS), own.length);
    controlTrials += all.ofTask(task.undisturbed()).length;
  }

  /** The means of rows over the bins of the stimulation, multiplied by a factor. */
  private double[] during(double[][] rows, double factor) {
    return Arrays.stream(rows).mapToDouble(row -> factor * Arrays.stream(row, from, to).sum() / (to - from)).toArray();
  }

  /** The stimulation, as it was in one of its tasks. */
  public Stimulation stimulation() {
    return stimulation;
  }

  /** The stimulation in each condition that also has undisturbed trials. */
  public List<Stimulation> tasks() {
    return tasks;
  }

  /** The change of the mean rate of some neurons. The error includes that of the undisturbed trials. */
  public Estimate changeHz(int... neurons) {
    Estimate mean = Estimate
        .of(trials.stream().mapToDouble(trial -> 1000 * Arrays.stream(neurons).mapToDouble(i -> trial[i]).average().orElse(0)).toArray());
    return new Estimate(mean.mean(), mean.error() * Math.sqrt(1 + (double) trials.size() / controlTrials));
  }

  /** The same as a fraction of their undisturbed rate at that time. */
  Estimate relativeChange(int[] neurons) {
    double totalHz = Arrays.stream(neurons).mapToDouble(neuron -> 1000 * baselineSums[neuron] / trials.size()).sum();
    double rateHz = Math.max(TransferFunction.ZERO_RATE_FLOOR_HZ, totalHz / Math.max(1, neurons.length));
    Estimate changeHz = changeHz(neurons);
    return new Estimate(changeHz.mean() / rateHz, changeHz.error() / rateHz);
  }

  /** Number of bins in which neurons were stimulated, in all trials. */
  double samples() {
    return (double) trials.size() * (to - from);
  }

  /**
   * Mean change of the rate of each neuron, as it would be if the rate were linear in the input, 1/ms. Couplings describe small changes,
   * but a rate falls ever more slowly as it approaches 0, so that a large decrease needs more input than its size suggests. Only the part
   * of a decrease beyond its standard error counts as large; otherwise noise would lower the mean.
   */
  double[] linearisedRates() {
    double[] changes = during(sums, 1 / SpikeCounts.BIN_MS / trials.size());
    for (int neuron = 0; neuron < changes.length; neuron++) {
      double decrease = -changes[neuron] - changeHz(neuron).error() / 1000;
      if (decrease > 0) {
        double fraction = Math.min(1, decrease * trials.size() / baselineSums[neuron]);
        changes[neuron] *= TRANSFER_EXPONENT * (1 - StrictMath.pow(1 - fraction, 1 / TRANSFER_EXPONENT)) / fraction;
      }
    }
    return changes;
  }

  /** Mean change of the spike trace of each neuron, 1/ms. */
  double[] traces(SpikeTrace trace) {
    double[][] traces = Arrays.stream(sums).map(double[]::clone).toArray(double[][]::new);
    Arrays.stream(traces).forEach(trace::apply);
    return during(traces, 1.0 / trials.size());
  }

  /** Whether couplings account for the changes of other neurons within a standard error, both neuron by neuron and in their mean. */
  boolean isExplainedBy(SparseMatrix couplings, SpikeTrace trace, int[] others) {
    double[] traces = traces(trace);
    double[] rates = linearisedRates();
    double[] residualsHz = Arrays.stream(others).mapToDouble(i -> 1000 * (rates[i] - Vectors.dot(couplings.row(i), traces))).toArray();
    double[] errorsHz = Arrays.stream(others).mapToDouble(i -> changeHz(i).error()).toArray();
    return Vectors.dot(residualsHz, residualsHz) <= Vectors.dot(errorsHz, errorsHz)
        && Math.abs(Arrays.stream(residualsHz).average().orElse(0)) <= changeHz(others).error();
  }
}

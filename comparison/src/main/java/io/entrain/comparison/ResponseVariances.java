package io.entrain.comparison;

import io.entrain.attributes.Indices;
import io.entrain.comparison.VarianceShare.Share;
import io.entrain.recordings.TrialOverlap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The variances of the responses in a group of recorded trials, from which the shares of any set of neurons follow.
 *
 * @param overlap that of the trials, which are numbered task by task
 */
record ResponseVariances(TrialOverlap overlap, List<Series> series) {
  static final ResponseVariances NONE = new ResponseVariances(TrialOverlap.concatenate(List.of()), List.of());

  /** The response of a neuron in a task with several trials: its variance, the part that is not noise, and what explains this part. */
  record Series(int neuron, double total, double signal, double byNetwork, double byMean, double byDenoised, PairedDifference paired) {
    /** The same series in a recording of several sessions. */
    Series pooled(int number, int earlierTrials) {
      return new Series(number, total, signal, byNetwork, byMean, byDenoised, paired.after(earlierTrials));
    }
  }

  /** {@code trainingTrials}: the number of those that the network and the baselines have learned; 0 if it is not known. */
  static ResponseVariances of(Responses responses, Baselines baselines, int trainingTrials) {
    BinnedSpikes recorded = responses.recorded();
    Baseline denoised = baselines.denoised();
    List<PairedDifference> paired = denoised == null
        ? Collections.nCopies(responses.tasks() * responses.neurons(), PairedDifference.NONE)
        : PairedDifference.of(responses, denoised, trainingTrials);
    int[] tasks = recorded.spikes().taskOfTrials();
    SpikeTrains byTask = recorded.spikes().select(Indices.sortedBy(Indices.all(tasks.length), trial -> tasks[trial]));
    return new ResponseVariances(
        byTask.overlap(), recorded.repeatedSeries().mapToObj(
            one -> new Series(
                one % responses.neurons(), recorded.variance(one), recorded.signalVariance(one), responses.explained(one),
                recorded.explained(baselines.mean(), one), recorded.explained(denoised, one), paired.get(one)))
            .toList());
  }

  static ResponseVariances join(NeuronSets sessions, List<ResponseVariances> parts) {
    List<Series> all = new ArrayList<>();
    int trials = 0;
    for (int session = 0; session < parts.size(); session++) {
      for (Series one : parts.get(session).series) {
        all.add(one.pooled(sessions.sets().get(session)[one.neuron], trials));
      }
      trials += parts.get(session).overlap.trials();
    }
    return new ResponseVariances(TrialOverlap.concatenate(parts.stream().map(ResponseVariances::overlap).toList()), all);
  }

  /** The shares of each group of neurons, in descending order of their names. {@code groups}: that of each neuron. */
  List<VarianceShare> shares(String trials, List<String> groups, int neurons) {
    Map<String, List<Series>> byGroup = series.stream().collect(Collectors.groupingBy(one -> groups.get(one.neuron)));
    Map<String, Integer> sizes = groups.stream().limit(neurons).collect(Collectors.toMap(name -> name, _ -> 1, Integer::sum));
    return new TreeSet<>(groups).descendingSet().stream().map(name -> {
      ResponseVariances own = new ResponseVariances(overlap, byGroup.getOrDefault(name, List.of()));
      return new VarianceShare(
          trials, overlap.trials(), name, sizes.getOrDefault(name, 0), Share.of(own.values(Series::signal), own.values(Series::total)),
          own.ofSignal(Series::byNetwork), own.ofSignal(Series::byMean), own.ofSignal(Series::byDenoised),
          PairedDifference.share(own.series, overlap),
          new VarianceShare.OfTotal(own.ofTotal(Series::byNetwork), own.ofTotal(Series::byMean), own.ofTotal(Series::byDenoised)));
    }).toList();
  }

  Share ofSignal(ToDoubleFunction<Series> part) {
    return Share.of(values(part), values(Series::signal));
  }

  private double ofTotal(ToDoubleFunction<Series> part) {
    return Share.of(values(part), values(Series::total)).value();
  }

  private double[] values(ToDoubleFunction<Series> value) {
    return series.stream().mapToDouble(value).toArray();
  }
}

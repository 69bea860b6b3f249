package io.entrain.comparison;

import io.entrain.comparison.VarianceShare.Share;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The variances of the responses in a group of recorded trials, from which the shares of any set of neurons follow. */
record ResponseVariances(int trialCount, List<Series> series) {
  /** The response of a neuron in a task with several trials: its variance, the part that is not noise, and what explains this part. */
  record Series(int neuron, double total, double signal, double byNetwork, double byMean, double byDenoised) {
    Series ofNeuron(int number) {
      return new Series(number, total, signal, byNetwork, byMean, byDenoised);
    }
  }

  static ResponseVariances of(Responses responses, SpikeTrains trials, Baselines baselines) {
    BinnedSpikes recorded = responses.recorded();
    return new ResponseVariances(
        trials.trials().size(), IntStream.range(0, recorded.series()).filter(recorded::repeated).mapToObj(
            one -> new Series(
                one % responses.neurons(), recorded.variance(one), recorded.signalVariance(one), responses.explained(one),
                recorded.explained(baselines.mean(), one), recorded.explained(baselines.denoised(), one)))
            .toList());
  }

  static ResponseVariances join(NeuronSets sessions, List<ResponseVariances> parts) {
    return new ResponseVariances(
        parts.stream().mapToInt(ResponseVariances::trialCount).sum(), IntStream.range(0, parts.size()).boxed()
            .flatMap(i -> parts.get(i).series.stream().map(one -> one.ofNeuron(sessions.sets().get(i)[one.neuron]))).toList());
  }

  /** The shares of each group of neurons, in descending order of their names. {@code groups}: that of each neuron. */
  List<VarianceShare> shares(String trials, List<String> groups, int neurons) {
    Map<String, List<Series>> byGroup = series.stream().collect(Collectors.groupingBy(one -> groups.get(one.neuron)));
    Map<String, Integer> sizes = groups.stream().limit(neurons).collect(Collectors.toMap(name -> name, _ -> 1, Integer::sum));
    return new TreeSet<>(groups).descendingSet().stream().map(name -> {
      ResponseVariances own = new ResponseVariances(trialCount, byGroup.getOrDefault(name, List.of()));
      return new VarianceShare(
          trials, trialCount, name, sizes.getOrDefault(name, 0), Share.of(own.values(Series::signal), own.values(Series::total)),
          own.ofSignal(Series::byNetwork), own.ofSignal(Series::byMean), own.ofSignal(Series::byDenoised));
    }).toList();
  }

  Share ofSignal(ToDoubleFunction<Series> part) {
    return Share.of(values(part), values(Series::signal));
  }

  private double[] values(ToDoubleFunction<Series> value) {
    return series.stream().mapToDouble(value).toArray();
  }
}

package io.entrain.perturbation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The trials without a perturbation in the bins of one period, and what follows from them alone. All perturbations with this period share
 * it. Trials are {@code [task][trial]}. One thread at a time may use it.
 */
final class Reference {
  private final PerturbedNetwork network;
  private final TimeBins bins;
  private final List<List<TrialResponse>> trials;

  /** As many trials with other noise. */
  private final List<List<TrialResponse>> other;
  private final double[] ratesHz;
  private final Map<BitSet, List<Effect>> shams = new HashMap<>();
  private final Map<Boolean, RecoveryMeter> meters = new HashMap<>();

  private Reference(PerturbedNetwork network, TimeBins bins, List<List<TrialResponse>> trials, List<List<TrialResponse>> other) {
    this.network = network;
    this.bins = bins;
    this.trials = trials;
    this.other = other;
    ratesHz = new double[network.units().allNeurons()];
    List<TrialResponse> all = trials.stream().flatMap(Collection::stream).toList();
    double seconds = bins.seconds(0, bins.count());
    for (TrialResponse trial : all) {
      int[] spikes = trial.spikes(0, bins.count());
      for (int neuron = 0; neuron < spikes.length; neuron++) {
        ratesHz[neuron] += spikes[neuron] / seconds / all.size();
      }
    }
  }

  /** The sets of the trials. {@code references}: receives them in each set of bins, once they are simulated. */
  static List<TrialSet> sets(
      PerturbedNetwork network, List<TimeBins> binnings, TrialSet.Observer ofPaired, Consumer<Reference> references) {
    int count = network.options().trials();
    ResponseRecorder recorder = network.recorder(binnings, true);
    List<List<List<TrialResponse>>> paired = new ArrayList<>();
    return List.of(
        new TrialSet(() -> TrialSet.Change.NONE, 0, count, recorder, null, ofPaired, paired::addAll),
        new TrialSet(
            () -> TrialSet.Change.NONE, count, count, recorder, null, TrialSet.Observer.NONE,
            other -> IntStream.range(0, binnings.size())
                .forEach(i -> references.accept(new Reference(network, binnings.get(i), paired.get(i), other.get(i))))));
  }

  /** The mean rate of each neuron. */
  double[] ratesHz() {
    return ratesHz;
  }

  /** Pairs of these trials with others, for each task. */
  List<TrialPairs> pairs(List<List<TrialResponse>> changed) {
    return network.pairs(bins, trials, changed);
  }

  /** What other noise alone seems to do, in each task, to the neurons outside of a set. */
  List<Effect> shams(BitSet perturbed) {
    return shams.computeIfAbsent(perturbed, _ -> Effect.ofTasks(pairs(other), PlannedPerturbation.others(perturbed, network.units())));
  }

  /** {@code restored}: whether inputs tell the condition after the perturbation. */
  RecoveryMeter meter(boolean restored) {
    return meters.computeIfAbsent(restored, _ -> new RecoveryMeter(bins, other, trials, network.units().count(), restored));
  }

  Optional<TimeJump> timeJump(List<List<TrialResponse>> changed) {
    return PlannedPerturbation.keepsTime(network.experiment()) ? TimeJump.of(bins, other, trials, changed) : Optional.empty();
  }
}

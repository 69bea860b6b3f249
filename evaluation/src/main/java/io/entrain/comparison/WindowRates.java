package io.entrain.comparison;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.perturbation.Estimate;
import io.entrain.recording.Stimulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The rates of all neurons in some trials of a task, at the time of a stimulation. They are NaN where a neuron was not observed. */
final class WindowRates {
  private final List<double[]> trialsHz = new ArrayList<>();
  private final List<Estimate> meansHz;

  WindowRates(SpikeTrains spikes, int task, Stimulation stimulation, Predicate<Trial> chosen) {
    double seconds = (stimulation.toMs() - stimulation.fromMs()) / 1000;
    for (Trial trial : spikes.select(chosen.and(each -> each.task() == task)).trials()) {
      double[] own = new double[spikes.neurons()];
      for (int spike = 0; spike < trial.neurons().length; spike++) {
        boolean during = trial.timesMs()[spike] >= stimulation.fromMs() && trial.timesMs()[spike] < stimulation.toMs();
        own[trial.neurons()[spike]] += during ? trial.count(spike) / seconds : 0;
      }
      Arrays.setAll(own, neuron -> trial.observes(neuron, stimulation.fromMs(), stimulation.toMs()) ? own[neuron] : Double.NaN);
      trialsHz.add(own);
    }
    meansHz = IntStream.range(0, spikes.neurons())
        .mapToObj(neuron -> Estimate.of(trialsHz.stream().mapToDouble(own -> own[neuron]).toArray())).toList();
  }

  int trials() {
    return trialsHz.size();
  }

  double meanHz(int neuron) {
    return meansHz.get(neuron).mean();
  }

  double errorHz(int neuron) {
    return meansHz.get(neuron).error();
  }

  /** The standard error of the sum of some mean rates. It comes from whole trials, because neurons fluctuate together. */
  double errorOfSumHz(int[] neurons) {
    ToDoubleFunction<double[]> deviation =
        own -> Arrays.stream(neurons).mapToDouble(i -> own[i] - meanHz(i)).filter(Double::isFinite).sum();
    return Estimate.of(trialsHz.stream().mapToDouble(deviation).toArray()).error();
  }
}

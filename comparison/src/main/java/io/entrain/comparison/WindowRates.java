package io.entrain.comparison;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.perturbation.Estimate;
import io.entrain.recordings.Stimulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The rates of all neurons in some trials, in a period. They are NaN where a neuron was not observed. */
public final class WindowRates {
  private final List<double[]> trialsHz = new ArrayList<>();
  private final List<Estimate> meansHz;

  /** The rates in the trials with a stimulation, while it lasts. */
  static WindowRates with(Stimulation stimulation, SpikeTrains spikes) {
    return new WindowRates(spikes.ofTask(stimulation.task()), stimulation.fromMs(), stimulation.toMs());
  }

  /** The rates at the same time in the undisturbed trials of its condition. */
  static WindowRates without(Stimulation stimulation, SpikeTrains spikes) {
    return new WindowRates(spikes.ofTask(stimulation.undisturbed()), stimulation.fromMs(), stimulation.toMs());
  }

  public WindowRates(SpikeTrains spikes, double fromMs, double toMs) {
    double seconds = (toMs - fromMs) / 1000;
    for (Trial trial : spikes.trials()) {
      double[] own = new double[spikes.neurons()];
      for (int spike = 0; spike < trial.neurons().length; spike++) {
        boolean during = trial.timesMs()[spike] >= fromMs && trial.timesMs()[spike] < toMs;
        own[trial.neurons()[spike]] += during ? trial.count(spike) / seconds : 0;
      }
      Arrays.setAll(own, neuron -> trial.observes(neuron, fromMs, toMs) ? own[neuron] : Double.NaN);
      trialsHz.add(own);
    }
    meansHz = IntStream.range(0, spikes.neurons())
        .mapToObj(neuron -> Estimate.of(trialsHz.stream().mapToDouble(own -> own[neuron]).toArray())).toList();
  }

  int trials() {
    return trialsHz.size();
  }

  public double meanHz(int neuron) {
    return meansHz.get(neuron).mean();
  }

  double errorHz(int neuron) {
    return meansHz.get(neuron).error();
  }

  /** The mean rate of some neurons in each trial. The trials in which a neuron was observed stand for the others, too. */
  public double[] ofGroupHz(int[] neurons) {
    double[] groupHz = new double[trials()];
    for (int neuron : neurons) {
      double weight = (double) trials() / trialsHz.stream().filter(own -> !Double.isNaN(own[neuron])).count();
      for (int trial = 0; trial < groupHz.length; trial++) {
        double deviationHz = trialsHz.get(trial)[neuron] - meanHz(neuron);
        groupHz[trial] += (meanHz(neuron) + (Double.isNaN(deviationHz) ? 0 : weight * deviationHz)) / neurons.length;
      }
    }
    return groupHz;
  }

  /** The standard error of the sum of some mean rates. It comes from whole trials, because neurons fluctuate together. */
  double errorOfSumHz(int[] neurons) {
    ToDoubleFunction<double[]> deviation =
        own -> Arrays.stream(neurons).mapToDouble(i -> own[i] - meanHz(i)).filter(Double::isFinite).sum();
    return Estimate.of(trialsHz.stream().mapToDouble(deviation).toArray()).error();
  }
}

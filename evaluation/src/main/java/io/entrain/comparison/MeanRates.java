package io.entrain.comparison;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The mean rate of each neuron in a network and in a recording, Hz. NaN if it is not known. */
public record MeanRates(double[] modelHz, double[] recordedHz) {
  /** A mean rate is far off if it differs by more than this factor, and by more than this many Hz. */
  public static final int MIN_RATIO = 2;
  private static final double MIN_DIFFERENCE_HZ = 1.5;

  /** Averages over the tasks in which a neuron was observed. Each task counts equally, because the network has as many trials of each. */
  static MeanRates of(Responses responses, double binMs) {
    int neurons = responses.neurons();
    int tasks = responses.tasks();
    BinnedSpikes ofModel = responses.model();
    BinnedSpikes ofRecording = responses.recorded();
    int bins = ofModel.sum(0).length;
    MeanRates rates = new MeanRates(new double[neurons], new double[neurons]);
    for (int neuron = 0; neuron < neurons; neuron++) {
      int[] series = IntStream.iterate(neuron, one -> one + neurons).limit(tasks).filter(one -> ofRecording.trials(one) > 0).toArray();
      rates.modelHz[neuron] = meanCount(ofModel, series) * 1000 / (bins * binMs);
      rates.recordedHz[neuron] = meanCount(ofRecording, series) * 1000 / (bins * binMs);
    }
    return rates;
  }

  private static double meanCount(BinnedSpikes sums, int[] series) {
    return Arrays.stream(series).mapToDouble(one -> Arrays.stream(sums.sum(one)).sum() / sums.trials(one)).sum() / series.length;
  }

  /** The neurons whose rate in the network is far off; counted from 0, the worst one first. */
  public List<Integer> farOff() {
    return IntStream.range(0, modelHz.length).filter(this::isFarOff).boxed()
        .sorted(Comparator.comparingDouble(neuron -> -Math.abs(modelHz[neuron] - recordedHz[neuron]))).toList();
  }

  private boolean isFarOff(int neuron) {
    double lower = Math.min(modelHz[neuron], recordedHz[neuron]);
    double higher = Math.max(modelHz[neuron], recordedHz[neuron]);
    return higher - lower > MIN_DIFFERENCE_HZ && higher > MIN_RATIO * lower;
  }
}

package io.entrain.comparison;

import io.entrain.engine.linalg.Vectors;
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
  static MeanRates of(Responses responses) {
    return new MeanRates(ratesHz(responses, responses.model()), ratesHz(responses, responses.recorded()));
  }

  private static double[] ratesHz(Responses responses, BinnedSpikes counts) {
    double[] meanCounts = responses.meanOverTasks(
        series -> responses.recorded().trials(series) > 0 ? Vectors.sum(counts.sum(series)) / counts.trials(series) : Double.NaN);
    return Arrays.stream(meanCounts).map(count -> count * 1000 / (counts.bins() * responses.binMs())).toArray();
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

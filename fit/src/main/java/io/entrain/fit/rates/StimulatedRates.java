package io.entrain.fit.rates;

import io.entrain.comparison.SpikeTrains;
import io.entrain.linalg.Vectors;
import io.entrain.parallel.Lazy;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.Stimulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Estimates the rates in the trials of a stimulation, which are few as a rule. Only their difference to the undisturbed rates comes from
 * these trials. It is smoothed, but not across the beginning or the end of the stimulation, which would make its effect smaller. For the
 * same reason, it is not shrunk as responses are.
 */
public final class StimulatedRates {
  /** The standard deviation of the Gaussian kernel. */
  private static final double WIDTH_MS = 40;

  private static final int KERNEL_WIDTHS = 3;

  private StimulatedRates() {}

  /**
   * Returns by how much the rates exceed the expected ones, {@code [row * neurons + neuron]}. It is 0 before the stimulation.
   *
   * @param trials those of all tasks
   */
  public static float[] excessHz(SpikeTrains trials, Stimulation stimulation, float[] expectedHz, double rowMs) {
    int neurons = trials.neurons();
    SpikeTrains own = trials.select(trial -> trial.task() == stimulation.task()).withTasks(_ -> 0);
    double[][] raw = ResponseEstimate.inRows(ResponseEstimate.unfilteredExcess(own, List.of(expectedHz), rowMs), neurons);
    int first = stimulation.firstRow(rowMs, raw.length);
    int end = stimulation.endRow(rowMs, raw.length);
    double[][] during = Arrays.copyOfRange(raw, first, end);
    double[][] after = Arrays.copyOfRange(raw, end, raw.length);
    float[] excessHz = new float[expectedHz.length];
    for (int row = first; row < raw.length; row++) {
      double[] values = row < end ? smoothed(during, row - first, WIDTH_MS / rowMs) : smoothed(after, row - end, WIDTH_MS / rowMs);
      System.arraycopy(EstimatedRates.single(values), 0, excessHz, row * neurons, neurons);
    }
    return excessHz;
  }

  /** The kernel is reflected at the ends of a phase, so that the mean of each phase stays as it is. */
  private static double[] smoothed(double[][] phase, int row, double width) {
    int reach = (int) (KERNEL_WIDTHS * width);
    double[] kernel = IntStream.rangeClosed(-reach, reach).mapToDouble(i -> StrictMath.exp(-0.5 * i * i / (width * width))).toArray();
    double total = Arrays.stream(kernel).sum();
    double[] sum = new double[phase[row].length];
    for (int i = 0; i < kernel.length; i++) {
      int periodic = Math.floorMod(row - reach + i, 2 * phase.length);
      Vectors.addScaled(sum, phase[Math.min(periodic, 2 * phase.length - 1 - periodic)], kernel[i] / total);
    }
    return sum;
  }

  /**
   * The rates of all tasks of a session, {@code [row * neurons + neuron]}.
   *
   * @param reader returns the trials of all tasks, at least two of each; it is called only if there are stimulations
   * @param afterMs time of each rate after the centre of its row
   */
  static List<float[]> appendTo(ResponseEstimate undisturbed, Supplier<SpikeTrains> reader, Session session, double afterMs) {
    List<float[]> rates = new ArrayList<>(undisturbed.rates(afterMs));
    Lazy<SpikeTrains> trials = new Lazy<>(reader);
    Lazy<List<float[]>> atCentres = new Lazy<>(() -> undisturbed.rates(0));
    for (Stimulation each : session.stimulations()) {
      float[] own = excessHz(trials.get(), each, atCentres.get().get(each.undisturbed()), 1000 * session.timing().binWidthS());
      for (int i = 0; i < own.length; i++) {
        own[i] += rates.get(each.undisturbed())[i];
      }
      ResponseEstimate.limit(own);
      rates.add(own);
    }
    return rates;
  }
}

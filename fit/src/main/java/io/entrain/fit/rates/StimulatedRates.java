package io.entrain.fit.rates;

import io.entrain.comparison.SpikeTrains;
import io.entrain.fit.data.RateTable;
import io.entrain.linalg.Vectors;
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
   * Returns by how much the rates in the trials of a stimulation exceed the expected ones. It is 0 before the stimulation.
   *
   * @param trials those of all tasks
   * @param expected a table with one condition, like the result
   */
  public static RateTable excess(SpikeTrains trials, Stimulation stimulation, RateTable expected, double binMs) {
    SpikeTrains stimulated = trials.select(trial -> trial.task() == stimulation.task()).withTasks(_ -> 0);
    double[][] rawHz = ResponseEstimate.unfilteredExcess(stimulated, expected, binMs).toMatrix();
    int bins = expected.bins();
    int first = stimulation.firstRow(binMs, bins);
    int end = stimulation.endRow(binMs, bins);
    double[][] during = Arrays.copyOfRange(rawHz, first, end);
    double[][] after = Arrays.copyOfRange(rawHz, end, bins);
    double[][] smoothedHz = new double[bins][expected.neurons()];
    for (int bin = first; bin < bins; bin++) {
      smoothedHz[bin] = bin < end ? smoothed(during, bin - first, WIDTH_MS / binMs) : smoothed(after, bin - end, WIDTH_MS / binMs);
    }
    return expected.withValues((_, bin, neuron) -> smoothedHz[bin][neuron]);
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
   * The rates of all tasks of a session.
   *
   * @param reader returns the trials of all tasks, at least two of each; it is called only if there are stimulations
   * @param afterMs time of each rate after the centre of its row
   */
  static RateTable appendTo(ResponseEstimate undisturbed, Supplier<SpikeTrains> reader, Session session, double afterMs) {
    RateTable control = undisturbed.rates(afterMs);
    if (session.stimulations().isEmpty()) {
      return control;
    }
    SpikeTrains trials = reader.get();
    RateTable atCentres = undisturbed.rates(0);
    List<RateTable> all = new ArrayList<>(List.of(control));
    for (Stimulation stimulation : session.stimulations()) {
      int condition = stimulation.undisturbed();
      RateTable effect = excess(trials, stimulation, atCentres.condition(condition), 1000 * session.timing().binWidthS());
      RateTable sum = effect.withValues((_, bin, neuron) -> effect.hz(0, bin, neuron) + control.hz(condition, bin, neuron));
      all.add(ResponseEstimate.limited(sum));
    }
    return RateTable.concatenate(all);
  }
}

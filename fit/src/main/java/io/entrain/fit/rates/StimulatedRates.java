package io.entrain.fit.rates;

import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.data.RateTable;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.Stimulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Estimates the rates in the trials of a stimulation, which are few as a rule. Only their difference to the undisturbed rates comes from
 * these trials. It is smoothed, but not across the beginning or the end of the stimulation, which would make its effect smaller. For the
 * same reason, its mean during the stimulation is not shrunk as responses are.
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
    SpikeTrains stimulated = trials.ofTask(stimulation.task()).withTasks(_ -> 0);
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

  /**
   * As {@link #excess}, without the noise that a network would mix into the control condition.
   *
   * <pre>effect = gain model + reliability (measured effect - gain model)</pre>
   *
   * <p>In the gain model, each rate changes by a constant factor during the stimulation, and not at all after it. Both phases have their
   * own split-half reliability. The stimulated neurons keep their measured rates while they are stimulated.
   */
  static RateTable denoisedEffect(SpikeTrains trials, Stimulation stimulation, RateTable control, double binMs) {
    int first = stimulation.firstRow(binMs, control.bins());
    int end = stimulation.endRow(binMs, control.bins());
    SpikeTrains stimulated = trials.ofTask(stimulation.task());
    if (stimulated.trials().isEmpty()) {
      return control.withValues((_, _, _) -> 0);
    }
    List<SpikeTrains> parts = List.of(stimulated.half(0), stimulated.half(1));
    List<RateTable> halves = parts.stream().anyMatch(part -> part.trials().isEmpty())
        ? List.of()
        : parts.stream().map(part -> residual(excess(part, stimulation, control, binMs), control, stimulation, binMs)).toList();
    double during = halves.isEmpty() ? 0 : reliability(halves.getFirst(), halves.getLast(), first, end);
    double after = halves.isEmpty() ? 0 : reliability(halves.getFirst(), halves.getLast(), end, control.bins());
    RateTable measured = excess(trials, stimulation, control, binMs);
    RateTable residual = residual(measured, control, stimulation, binMs);
    return measured
        .withValues((_, bin, neuron) -> measured.hz(0, bin, neuron) - (1 - (bin < end ? during : after)) * residual.hz(0, bin, neuron));
  }

  /** An effect minus the gain model with the same mean. It is 0 for neurons while they are stimulated. */
  private static RateTable residual(RateTable effect, RateTable control, Stimulation stimulation, double binMs) {
    int first = stimulation.firstRow(binMs, control.bins());
    int end = stimulation.endRow(binMs, control.bins());
    RateTable residual = effect.withValues(effect::hz);
    for (int neuron = 0; neuron < effect.neurons(); neuron++) {
      double[] effectHz = effect.timeCourse(neuron);
      double[] controlHz = control.timeCourse(neuron);
      double gain = Vectors.sum(Arrays.copyOfRange(effectHz, first, end)) / Vectors.sum(Arrays.copyOfRange(controlHz, first, end));
      for (int bin = first; bin < end; bin++) {
        residual.set(0, bin, neuron, stimulation.stimulates(neuron) ? 0 : effectHz[bin] - gain * controlHz[bin]);
      }
    }
    return residual;
  }

  /** The fraction of the power of the mean of two halves that both have in common, in the bins from {@code first} to {@code end - 1}. */
  private static double reliability(RateTable odd, RateTable even, int first, int end) {
    double common = 0;
    double total = 0;
    for (int bin = first; bin < end; bin++) {
      for (int neuron = 0; neuron < odd.neurons(); neuron++) {
        double oddHz = odd.hz(0, bin, neuron);
        double evenHz = even.hz(0, bin, neuron);
        common += oddHz * evenHz;
        total += (oddHz + evenHz) * (oddHz + evenHz) / 4;
      }
    }
    return common > 0 ? common / total : 0;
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
   * @param reader returns the trials of all tasks; it is called only if there are stimulations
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
      RateTable effect = denoisedEffect(trials, stimulation, atCentres.condition(condition), 1000 * session.timing().binWidthS());
      RateTable sum = effect.withValues((_, bin, neuron) -> effect.hz(0, bin, neuron) + control.hz(condition, bin, neuron));
      all.add(ResponseEstimate.limited(sum));
    }
    return RateTable.concatenate(all);
  }
}

package io.entrain.fit.rates;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.fit.data.RateTable;
import java.util.Arrays;
import java.util.BitSet;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the firing rates behind recorded spikes by a Wiener filter: each frequency of the mean response is multiplied by the share of
 * its power that is signal, not noise. The noise is known from the differences between trials. The response that all tasks have in common
 * and the differences between tasks are filtered separately, because more trials contribute to the first. So a weak or sparse response is
 * smoothed more than a strong one, and a difference between tasks that could be chance is reduced.
 */
public final class ResponseEstimate {
  /** Rates below this one, which have no meaningful mean input, are set to it, Hz. */
  private static final float LEAST_HZ = 0.1f;

  /** Higher frequencies are left out. */
  static final int MOST_FREQUENCIES = 1000;

  private final int neurons;
  private final int rows;
  private final double binMs;
  private final int frequencies;

  /** The estimated response in each task: coefficients {@code [frequency][neuron]}. */
  private final List<double[][]> responses;

  /**
   * Estimates the responses in rows of {@code binMs}.
   *
   * @param spikes trials of all tasks; at least two of each
   */
  ResponseEstimate(SpikeTrains spikes, int rows, double binMs) {
    this(spikes, rows, binMs, null, 0, true);
  }

  /**
   * As the other constructor, with the differences to these rates in place of the responses.
   *
   * @param reduced whether the result is reduced where it could be chance
   */
  private ResponseEstimate(SpikeTrains spikes, int rows, double binMs, @Nullable RateTable expectedHz, double afterMs, boolean reduced) {
    neurons = spikes.neurons();
    this.rows = rows;
    this.binMs = binMs;
    frequencies = Math.min(rows, MOST_FREQUENCIES);
    double[][] cosines = cosines(0);
    double[][] later = afterMs == 0 ? cosines : cosines(afterMs);
    List<Spectrum> tasks = Parallel.map(spikes.tasks(), task -> {
      Spectrum measured = spectrum(spikes.ofTask(task).trials(), cosines);
      return expectedHz == null
          ? measured
          : measured.with(difference(ratesHz(measured.mean(), later), expectedHz.condition(task), cosines));
    });
    responses = reduced ? filtered(tasks) : tasks.stream().map(Spectrum::mean).toList();
  }

  /** Represents given rates, {@code [task * rows + row][neuron]}, so that they can be interpolated. */
  ResponseEstimate(double[][] ratesHz, int rows, double binMs) {
    neurons = ratesHz[0].length;
    this.rows = rows;
    this.binMs = binMs;
    frequencies = Math.min(rows, MOST_FREQUENCIES);
    double[][] cosines = cosines(0);
    responses =
        Parallel.map(ratesHz.length / rows, task -> coefficients(Arrays.copyOfRange(ratesHz, task * rows, (task + 1) * rows), cosines));
  }

  /**
   * Estimates by how much the rates behind spikes exceed the expected ones.
   *
   * @param afterMs time of each expected rate after the centre of its row
   */
  public static RateTable excess(SpikeTrains spikes, RateTable expected, double binMs, double afterMs) {
    return new ResponseEstimate(spikes, expected.bins(), binMs, expected, afterMs, true).changes(0);
  }

  /** By how much the PSTH of each task exceeds the expected rates, at the centres of the rows. */
  static RateTable unfilteredExcess(SpikeTrains spikes, RateTable expected, double binMs) {
    return new ResponseEstimate(spikes, expected.bins(), binMs, expected, 0, false).changes(0);
  }

  /** Coefficients of the difference between a response and the expected rates. */
  private double[][] difference(RateTable measured, RateTable expected, double[][] cosines) {
    RateTable difference = measured.withValues((_, bin, neuron) -> measured.hz(0, bin, neuron) - expected.hz(0, bin, neuron));
    return coefficients(difference.toMatrix(), cosines);
  }

  private double[][] coefficients(double[][] ratesHz, double[][] cosines) {
    double[][] coefficients = new double[frequencies][neurons];
    for (int row = 0; row < rows; row++) {
      for (int f = 0; f < frequencies; f++) {
        for (int i = 0; i < neurons; i++) {
          coefficients[f][i] += cosines[row][f] * ratesHz[row][i] * binMs / 1000;
        }
      }
    }
    return coefficients;
  }

  /** Cosine of each frequency at a time after the centre of each row, {@code [row][frequency]}; orthonormal at the centres. */
  private double[][] cosines(double afterMs) {
    double[][] cosines = new double[rows][frequencies];
    for (int row = 0; row < rows; row++) {
      for (int f = 0; f < frequencies; f++) {
        cosines[row][f] = Math.sqrt((f == 0 ? 1.0 : 2.0) / rows) * StrictMath.cos(Math.PI * f * (row + 0.5 + afterMs / binMs) / rows);
      }
    }
    return cosines;
  }

  /** The rates at a time {@code afterMs} after the centre of each row. */
  RateTable rates(double afterMs) {
    return limited(changes(afterMs));
  }

  /** Raises rates that are too low to the lowest one that has a mean input. */
  static RateTable limited(RateTable rates) {
    return rates.withValues((condition, bin, neuron) -> Math.max(LEAST_HZ, rates.hz(condition, bin, neuron)));
  }

  /** As {@link #rates}, but not limited to values that a rate can have. */
  RateTable changes(double afterMs) {
    double[][] cosines = cosines(afterMs);
    return RateTable.concatenate(responses.stream().map(coefficients -> ratesHz(coefficients, cosines)).toList());
  }

  /**
   * Mean number of spikes in a row, as a sum of cosines.
   *
   * @param mean coefficients, {@code [frequency][neuron]}
   * @param noise variance of these coefficients by chance
   */
  private record Spectrum(double[][] mean, double[][] noise) {
    /** The same noise with other coefficients. */
    Spectrum with(double[][] other) {
      return new Spectrum(other, noise);
    }
  }

  private Spectrum spectrum(List<Trial> trials, double[][] cosines) {
    double[][] sum = new double[neurons][frequencies];
    double[][] squares = new double[neurons][frequencies];
    double[][] own = new double[neurons][frequencies];
    BitSet fired = new BitSet();
    for (Trial trial : trials) {
      for (int spike = 0; spike < trial.timesMs().length; spike++) {
        int row = (int) (trial.timesMs()[spike] / binMs);
        if (row < rows) {
          Vectors.addScaled(own[trial.neurons()[spike]], cosines[row], trial.count(spike));
          fired.set(trial.neurons()[spike]);
        }
      }
      for (int neuron = fired.nextSetBit(0); neuron >= 0; neuron = fired.nextSetBit(neuron + 1)) {
        moveToSums(own[neuron], sum[neuron], squares[neuron]);
      }
      fired.clear();
    }
    int n = trials.size();
    Spectrum spectrum =
        new Spectrum(map((f, i) -> sum[i][f] / n), map((f, i) -> (squares[i][f] - sum[i][f] * sum[i][f] / n) / ((double) n * (n - 1))));
    ObservedMeans.of(trials, neurons, rows, binMs, cosines).forEach(partial -> partial.writeTo(spectrum.mean(), spectrum.noise()));
    return spectrum;
  }

  /** Adds the coefficients of a trial, and their squares, to the sums, and clears them for the next trial. */
  private static void moveToSums(double[] coefficients, double[] sums, double[] squares) {
    for (int f = 0; f < coefficients.length; f++) {
      sums[f] += coefficients[f];
      squares[f] += coefficients[f] * coefficients[f];
      coefficients[f] = 0;
    }
  }

  /** The coefficients of each task after the filter. */
  private List<double[][]> filtered(List<Spectrum> tasks) {
    int count = tasks.size();
    double[][] common = map((f, i) -> sum(tasks, task -> task.mean()[f][i]) / count);
    double[][] noise = map((f, i) -> sum(tasks, task -> task.noise()[f][i]));
    double[][] differences = map((f, i) -> sum(tasks, task -> (task.mean()[f][i] - common[f][i]) * (task.mean()[f][i] - common[f][i])));
    double[][] ofCommon =
        map(new SignalShare(map((f, i) -> common[f][i] * common[f][i]), map((f, i) -> noise[f][i] / count / count), 1)::of);
    double[][] ofDifferences = map(new SignalShare(differences, map((f, i) -> noise[f][i] * (count - 1) / count), 0)::of);
    return tasks.stream()
        .map(task -> map((f, i) -> common[f][i] * ofCommon[f][i] + (task.mean()[f][i] - common[f][i]) * ofDifferences[f][i])).toList();
  }

  /** A compensated sum. Stored fits are recognised by the bits of their rates, so it must stay one. */
  private static double sum(List<Spectrum> tasks, ToDoubleFunction<Spectrum> term) {
    DoubleSummaryStatistics terms = new DoubleSummaryStatistics();
    for (Spectrum task : tasks) {
      terms.accept(term.applyAsDouble(task));
    }
    return terms.getSum();
  }

  private RateTable ratesHz(double[][] coefficients, double[][] cosines) {
    RateTable rates = RateTable.zeros(1, rows, neurons);
    double[] sums = new double[neurons];
    for (int row = 0; row < rows; row++) {
      Arrays.fill(sums, 0);
      for (int f = 0; f < frequencies; f++) {
        Vectors.addScaled(sums, coefficients[f], cosines[row][f]);
      }
      for (int i = 0; i < neurons; i++) {
        rates.set(0, row, i, 1000 * sums[i] / binMs);
      }
    }
    return rates;
  }

  private interface Coefficient {
    double of(int frequency, int neuron);
  }

  private double[][] map(Coefficient coefficient) {
    double[][] result = new double[frequencies][neurons];
    Parallel.forEach(frequencies, f -> {
      for (int i = 0; i < neurons; i++) {
        result[f][i] = coefficient.of(f, i);
      }
    });
    return result;
  }
}

package io.entrain.fit.teacher;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.input.TransferFunction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The Poisson likelihood of spike counts, for each spike. The outputs are the currents of the recorded neurons. The expected count
 * in a bin is the integral of the rate that the transfer function gives.
 */
public final class PoissonLoss extends Loss {
  private static final Training OF_RECORDED = new Training(0.02, 1.5, 1, false, false);

  /** Counts without noise cannot be overfitted, and their last per cent need small steps. */
  private static final Training OF_EXPECTED = new Training(0.002, 1, 0.3f, true, false);

  /** Each rate is mixed with this share of the mean one, as in the score, so that no spike is impossible. */
  private static final float MEAN_SHARE = 0.01f;

  /** A table of a transfer function covers these distances from the current for the mean rate. Above them, it goes on as a line. */
  private static final float MAX_BELOW = 2;
  private static final float MAX_ABOVE = 6;
  private static final int POINTS = 256;
  private static final float POINTS_PER_UNIT = POINTS / (MAX_BELOW + MAX_ABOVE);

  private static final double LN_2 = StrictMath.log(2);
  private static final int MANTISSA_BITS = Float.PRECISION - 1;

  /**
   * The counts of one trial, which need not be whole numbers.
   *
   * @param neurons those that were recorded in it
   * @param values at {@code bin * neurons.length + i}; NaN where a neuron was not observed
   */
  public record Counts(int[] neurons, float[] values) {}

  /** The steps whose outputs count in a bin, from the first one on, and for how long each does, in bins. */
  private record Bin(int firstStep, float[] shares) {}

  private final List<Counts> trials;
  private final List<TransferFunction> cells;
  private final double stepMs;
  private final int steps;
  private final List<Bin> bins;

  /** For each neuron: its mean count in a bin, the current for it, and a table of the expected count over this mean. */
  private final double[] means;
  private final double[] currents;
  private final List<float[]> tables;
  private final double spikesPerTrial;
  private final Training training;

  /** {@code inputs} gives the steps of the trials, which all have the same length. {@code cells}: those of all recorded neurons. */
  public PoissonLoss(List<Counts> trials, double binMs, List<TransferFunction> cells, StepSeries inputs) {
    this.trials = trials;
    this.cells = cells;
    training = OF_RECORDED;
    stepMs = inputs.teacherStepMs();
    steps = inputs.teacherSteps(0);
    Counts first = trials.getFirst();
    bins = Parallel.map(first.values.length / first.neurons.length, bin -> bin(bin * binMs / stepMs, (bin + 1) * binMs / stepMs));
    double[] sums = new double[cells.size()];
    double[] observed = new double[cells.size()];
    for (Counts trial : trials) {
      for (int i = 0; i < trial.values.length; i++) {
        if (!Float.isNaN(trial.values[i])) {
          sums[trial.neurons[i % trial.neurons.length]] += trial.values[i];
          observed[trial.neurons[i % trial.neurons.length]]++;
        }
      }
    }
    spikesPerTrial = Math.max(1, Vectors.sum(sums)) / trials.size();
    double lowest = TransferFunction.ZERO_RATE_FLOOR_HZ * binMs / 1000;
    means = Vectors.of(sums.length, neuron -> Math.max(lowest, sums[neuron] / Math.max(1, observed[neuron])));
    currents = Vectors.of(sums.length, neuron -> cells.get(neuron).meanInput(1000 * means[neuron] / binMs));
    tables = Parallel.map(cells.size(), neuron -> table(neuron, binMs));
  }

  private PoissonLoss(PoissonLoss original, int[] chosen, List<float[]> expected) {
    int[] all = IntStream.range(0, original.means.length).toArray();
    trials = new ArrayList<>(original.trials);
    IntStream.range(0, chosen.length).forEach(i -> trials.set(chosen[i], new Counts(all, expected.get(i))));
    training = OF_EXPECTED;
    cells = original.cells;
    stepMs = original.stepMs;
    steps = original.steps;
    bins = original.bins;
    means = original.means;
    currents = original.currents;
    tables = original.tables;
    spikesPerTrial = Vectors.sum(means) * bins.size();
  }

  /**
   * The loss for counts without noise. The outputs then read the inputs, too, whose weights would learn any noise.
   *
   * @param expected those of all neurons in each of the {@code chosen} trials
   */
  public PoissonLoss withExpected(int[] chosen, List<float[]> expected) {
    return new PoissonLoss(this, chosen, expected);
  }

  /** The output at the end of a step stands for half a step before and after it. {@code from} and {@code to} count in steps. */
  private Bin bin(double from, double to) {
    int first = Math.clamp((long) Math.floor(from - 0.5), 0, steps - 1);
    float[] shares = new float[Math.clamp((long) Math.ceil(to - 0.5), first + 1, steps) - first];
    for (int i = 0; i < shares.length; i++) {
      double begin = i == 0 ? from : first + i + 0.5;
      double end = i == shares.length - 1 ? to : first + i + 1.5;
      shares[i] = (float) ((end - begin) / (to - from));
    }
    return new Bin(first, shares);
  }

  private float[] table(int neuron, double binMs) {
    TransferFunction cell = cells.get(neuron);
    float[] table = new float[POINTS];
    for (int i = 0; i < POINTS; i++) {
      double count = cell.rate(currents[neuron] + (i / POINTS_PER_UNIT - MAX_BELOW) * cell.unit()) * binMs / 1000;
      table[i] = (float) (MEAN_SHARE + (1 - MEAN_SHARE) * count / means[neuron]);
    }
    return table;
  }

  @Override
  int channels() {
    return means.length;
  }

  @Override
  void requireMatching(StepSeries inputs) {
    if (inputs.trials().size() != trials.size() || inputs.teacherStepMs() != stepMs) {
      throw new ConfigException("the inputs and the spike counts must have the same trials");
    }
  }

  @Override
  int firstStep(int trial) {
    return 0;
  }

  @Override
  int endStep(int trial) {
    return steps;
  }

  /** The relative rates of the neurons of a trial in each step, and their derivatives by the outputs. */
  private record Rates(float[][] values, float[][] slopes) {
    /** Writes the mean of each neuron in a bin. */
    void average(Bin bin, float[] into) {
      Arrays.fill(into, 0);
      for (int i = 0; i < bin.shares.length; i++) {
        float[] row = values[bin.firstStep + i];
        float share = bin.shares[i];
        for (int neuron = 0; neuron < into.length; neuron++) {
          into[neuron] += share * row[neuron];
        }
      }
    }
  }

  private Rates rates(int[] neurons, Outputs outputs) {
    Rates rates = new Rates(new float[steps][neurons.length], new float[steps][neurons.length]);
    float[][] own = Arrays.stream(neurons).mapToObj(tables::get).toArray(float[][]::new);
    float[] row = new float[means.length];
    for (int step = 0; step < steps; step++) {
      outputs.values().getRow(outputs.row(step), row);
      lookUp(own, neurons, row, rates.values[step], rates.slopes[step]);
    }
    return rates;
  }

  private static void lookUp(float[][] tables, int[] neurons, float[] outputs, float[] values, float[] slopes) {
    for (int i = 0; i < neurons.length; i++) {
      float place = (outputs[neurons[i]] + MAX_BELOW) * POINTS_PER_UNIT;
      place = place < 0 ? 0 : place;
      int lower = Math.min((int) place, POINTS - 2);
      float rise = tables[i][lower + 1] - tables[i][lower];
      values[i] = tables[i][lower] + (place - lower) * rise;
      slopes[i] = rise * POINTS_PER_UNIT;
    }
  }

  @Override
  double evaluate(int trial, Outputs outputs, float factor) {
    int[] neurons = trials.get(trial).neurons;
    float[] counts = trials.get(trial).values;
    Rates rates = rates(neurons, outputs);
    float[][] derivatives = new float[steps][neurons.length];
    float[] errors = new float[neurons.length];
    double sum = 0;
    for (int index = 0; index < bins.size(); index++) {
      Bin bin = bins.get(index);
      rates.average(bin, errors);
      sum += compare(neurons, counts, index * neurons.length, errors, (float) (factor / spikesPerTrial));
      for (int i = 0; i < bin.shares.length; i++) {
        addProducts(derivatives[bin.firstStep + i], bin.shares[i], errors, rates.slopes[bin.firstStep + i]);
      }
    }
    float[] row = new float[means.length];
    for (int step = 0; step < steps; step++) {
      for (int i = 0; i < neurons.length; i++) {
        row[neurons[i]] = derivatives[step][i];
      }
      outputs.derivatives().setRow(outputs.row(step), 0, row, 0, row.length);
    }
    return factor * (1 + sum / spikesPerTrial);
  }

  /** Returns the loss of a bin above that of the mean rates, and replaces its relative rates by the weighted derivatives by them. */
  private double compare(int[] neurons, float[] counts, int first, float[] relative, float weight) {
    double sum = 0;
    for (int i = 0; i < neurons.length; i++) {
      float count = counts[first + i];
      float mean = (float) means[neurons[i]];
      if (Float.isNaN(count)) {
        relative[i] = 0;
      } else {
        sum += mean * (relative[i] - 1) - count * log(relative[i]);
        relative[i] = weight * (mean - count / relative[i]);
      }
    }
    return sum;
  }

  private static void addProducts(float[] sums, float factor, float[] x, float[] y) {
    for (int i = 0; i < sums.length; i++) {
      sums[i] += factor * x[i] * y[i];
    }
  }

  /** The natural logarithm, to 1e-6, by the series of the inverse hyperbolic tangent. {@link StrictMath#log} would dominate the loss. */
  private static double log(float value) {
    int exponent = Math.getExponent(value);
    double mantissa = Float.intBitsToFloat(Float.floatToRawIntBits(value) - (exponent << MANTISSA_BITS));
    double x = (mantissa - 1) / (mantissa + 1);
    double square = x * x;
    return exponent * LN_2 + 2 * x * (1 + square * (1.0 / 3 + square * (1.0 / 5 + square * (1.0 / 7 + square / 9))));
  }

  /** Adds a multiple of the expected counts of some neurons to an array in the order of {@link Counts}. */
  void addExpected(int[] neurons, Outputs outputs, float factor, float[] sums) {
    Rates rates = rates(neurons, outputs);
    float[] relative = new float[neurons.length];
    for (int bin = 0; bin < bins.size(); bin++) {
      rates.average(bins.get(bin), relative);
      for (int i = 0; i < neurons.length; i++) {
        sums[bin * neurons.length + i] += factor * (float) means[neurons[i]] * relative[i];
      }
    }
  }

  int bins() {
    return bins.size();
  }

  @Override
  Training training() {
    return training;
  }

  @Override
  double scale(int channel) {
    return cells.get(channel).unit();
  }

  @Override
  double offset(int channel) {
    return currents[channel];
  }
}

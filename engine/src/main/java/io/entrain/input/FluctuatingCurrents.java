package io.entrain.input;

import io.entrain.network.NeuronRange;
import io.entrain.random.NormalTable;
import io.entrain.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The part of the {@link TrialCurrents} that changes within one trial, for a range of neurons. Each factor and each private part is a
 * stationary Ornstein-Uhlenbeck process, which is sampled exactly, and held for about {@value #INTERVAL_MS} ms. Not thread-safe.
 */
public final class FluctuatingCurrents {
  /** The membrane would smooth faster changes. */
  private static final double INTERVAL_MS = 10;

  private final int interval;
  private final Coefficients coefficients;
  private final int sign;
  private final Processes privateParts;

  /** The factors of each group that has neurons in the range. */
  private final Map<Integer, Processes> factors = new HashMap<>();

  private final List<Run> runs = new ArrayList<>();

  /** {@code [factor][neuron of the range]}, so that the loops over neurons use vector instructions. */
  private final float[][] loadings;

  private final float[] privateDeviations;

  /** The limits of each current, which allow for its constant part. */
  private final double[] lowest;
  private final double[] highest;

  private final float[] sums;
  private final double[] currents;
  private int drawnRows;

  /**
   * The coefficients of all processes.
   *
   * @param amplitude the standard deviation of a process, with which its first row is drawn
   * @param decay the factor of its value from one row to the next
   */
  public record Coefficients(float amplitude, float decay) {
    public static Coefficients of(TimeCourse course, double dtMs) {
      return new Coefficients(
          (float) Math.sqrt(1 - course.constantShare()), (float) StrictMath.exp(-interval(dtMs) * dtMs / course.tauMs()));
    }

    /** The factor of the normal number that each further row adds. */
    public float innovation() {
      return amplitude * (float) Math.sqrt(1 - decay * decay);
    }
  }

  /** Consecutive neurons of the range that have the same factors. */
  private record Run(int from, int to, float[] factors) {}

  /** Independent processes, which are numbered like neurons. */
  private record Processes(NormalTable noise, float[] values, float[] normals) {
    Processes(RandomStream stream, int trial, int first, int count) {
      this(new NormalTable(stream, trial, first, first + count), new float[count], new float[count]);
    }

    void advance(int row, float decay, float innovation) {
      noise.draw(row, normals);
      for (int i = 0; i < values.length; i++) {
        values[i] = decay * values[i] + innovation * normals[i];
      }
    }
  }

  /**
   * Prepares the currents of a trial.
   *
   * @param kind the kind of trial, which selects the random streams
   * @param sign -1 gives the opposite currents, and 1 the drawn ones
   * @param constants what {@link TrialCurrents#draw} returns for the trial and the range
   */
  public FluctuatingCurrents(
      TrialCurrents model, long seed, String kind, int trial, int sign, NeuronRange range, double dtMs, double[] constants) {
    this.sign = sign;
    interval = interval(dtMs);
    coefficients = Coefficients.of(model.timeCourse(), dtMs);
    TrialCurrents.Streams streams = new TrialCurrents.Streams(seed, kind);
    int size = range.size();
    privateParts = new Processes(streams.fluctuatingPrivateParts(), trial, range.from(), size);
    loadings = new float[model.factors()][size];
    privateDeviations = new float[size];
    lowest = new double[size];
    highest = new double[size];
    sums = new float[size];
    currents = new double[size];
    for (int i = 0; i < size; i++) {
      int neuron = range.from() + i;
      setNeuron(i, model, neuron, sign * constants[i]);
      if (i == size - 1 || model.groups()[neuron] != model.groups()[neuron + 1]) {
        Processes shared = factors.computeIfAbsent(
            model.groups()[neuron],
            group -> new Processes(streams.fluctuatingFactors(group), trial, 0, loadings.length));
        runs.add(new Run(runs.isEmpty() ? 0 : runs.getLast().to, i + 1, shared.values));
      }
    }
  }

  /** The number of steps of a row. Row r begins with the step r times this number. */
  public static int interval(double dtMs) {
    return (int) Math.max(1, Math.round(INTERVAL_MS / dtMs));
  }

  private void setNeuron(int index, TrialCurrents model, int neuron, double constant) {
    for (int factor = 0; factor < loadings.length; factor++) {
      loadings[factor][index] = (float) model.loadings()[neuron][factor];
    }
    privateDeviations[index] = (float) model.privateDeviations()[neuron];
    double limit = model.limit(neuron);
    lowest[index] = -limit - constant;
    highest[index] = limit - constant;
  }

  /** The last step that has the same currents as this one. */
  public int constantUntil(int step) {
    return (step / interval + 1) * interval - 1;
  }

  /** The current of each neuron of the range; valid until the next call. The steps of successive calls must not decrease. */
  public double[] at(int step) {
    int row = step / interval;
    if (drawnRows <= row) {
      while (drawnRows <= row) {
        drawRow(drawnRows++);
      }
      sumParts();
    }
    return currents;
  }

  private void drawRow(int row) {
    float decay = coefficients.decay();
    float innovation = sign * (row == 0 ? coefficients.amplitude() : coefficients.innovation());
    for (Processes ofGroup : factors.values()) {
      ofGroup.advance(row, decay, innovation);
    }
    privateParts.advance(row, decay, innovation);
  }

  private void sumParts() {
    Arrays.fill(sums, 0);
    for (Run run : runs) {
      int factor = 0;
      for (; factor + 4 <= loadings.length; factor += 4) {
        addFourFactors(factor, run);
      }
      for (; factor < loadings.length; factor++) {
        addFactor(loadings[factor], run.factors[factor], run.from, run.to);
      }
    }
    addPrivatePartsAndClip(privateParts.values);
  }

  /** Adds them in the same order as four calls of {@link #addFactor}, in one pass. */
  private void addFourFactors(int first, Run run) {
    float[] a = loadings[first];
    float[] b = loadings[first + 1];
    float[] c = loadings[first + 2];
    float[] d = loadings[first + 3];
    float ofA = run.factors[first];
    float ofB = run.factors[first + 1];
    float ofC = run.factors[first + 2];
    float ofD = run.factors[first + 3];
    for (int i = run.from; i < run.to; i++) {
      sums[i] = sums[i] + a[i] * ofA + b[i] * ofB + c[i] * ofC + d[i] * ofD;
    }
  }

  private void addFactor(float[] ofNeurons, float value, int from, int to) {
    for (int i = from; i < to; i++) {
      sums[i] += ofNeurons[i] * value;
    }
  }

  private void addPrivatePartsAndClip(float[] values) {
    for (int i = 0; i < sums.length; i++) {
      currents[i] = Math.min(highest[i], Math.max(lowest[i], sums[i] + privateDeviations[i] * values[i]));
    }
  }
}

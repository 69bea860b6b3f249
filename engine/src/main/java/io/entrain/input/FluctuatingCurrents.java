package io.entrain.input;

import io.entrain.linalg.Vectors;
import io.entrain.network.NeuronRange;
import io.entrain.random.NormalField;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The part of the {@link TrialCurrents} that changes within one trial, for a range of neurons. Each factor and each private part is a
 * stationary Ornstein-Uhlenbeck process, which is sampled exactly, and held for about {@value #INTERVAL_MS} ms. Not thread-safe.
 */
public final class FluctuatingCurrents {
  /** The membrane would smooth faster changes. */
  private static final double INTERVAL_MS = 10;

  /** The whole current is clipped at this number of standard deviations. Beyond it, cells would burst faster than recorded ones ever do. */
  private static final double MAX_DEVIATIONS = 3;

  private final TrialCurrents model;
  private final NeuronRange range;
  private final int trial;
  private final int interval;
  private final double decay;
  private final double amplitude;
  private final NormalField sharedNoise;
  private final NormalField privateNoise;

  /** The groups of the range in ascending order, and the position of each neuron's group among them. */
  private final int[] groups;

  private final int[] groupOfNeuron;
  private final double[][] factors;
  private final double[] privateParts;
  private final double[] constants;
  private final double[] limits;
  private final double[] currents;
  private final float[] normals;
  private int drawnRows;

  /**
   * Prepares the currents of a trial.
   *
   * @param kind the kind of trial, which selects the random streams
   * @param sign -1 gives the opposite currents, and 1 the drawn ones
   */
  public FluctuatingCurrents(TrialCurrents model, long seed, String kind, int trial, int sign, NeuronRange range, double dtMs) {
    this.model = model;
    this.range = range;
    this.trial = trial;
    interval = (int) Math.max(1, Math.round(INTERVAL_MS / dtMs));
    decay = StrictMath.exp(-interval * dtMs / model.timeCourse().tauMs());
    amplitude = sign * Math.sqrt(1 - model.timeCourse().constantShare());
    sharedNoise = new NormalField(RandomStream.of(seed, kind + "-shared-fluctuation"));
    privateNoise = new NormalField(RandomStream.of(seed, kind + "-private-fluctuation"));
    groups = Arrays.stream(model.groups(), range.from(), range.to()).distinct().sorted().toArray();
    groupOfNeuron = Arrays.stream(model.groups(), range.from(), range.to()).map(group -> Arrays.binarySearch(groups, group)).toArray();
    factors = new double[groups.length][model.factors()];
    privateParts = new double[range.size()];
    constants = Arrays.stream(model.draw(seed, kind, trial, range)).map(constant -> sign * constant).toArray();
    limits = IntStream.range(range.from(), range.to()).mapToDouble(neuron -> MAX_DEVIATIONS * model.deviation(neuron)).toArray();
    currents = new double[range.size()];
    normals = new float[Math.max(range.size(), model.factors()) + 2 * NormalField.BATCH];
  }

  /** The last step that has the same currents as this one. */
  public int constantUntil(int step) {
    return (step / interval + 1) * interval - 1;
  }

  /** The current of each neuron of the range; valid until the next call. The steps of successive calls must not decrease. */
  public double[] at(int step) {
    while (drawnRows <= step / interval) {
      drawRow(drawnRows++);
    }
    return currents;
  }

  private void drawRow(int row) {
    double innovation = row == 0 ? amplitude : amplitude * Math.sqrt(1 - decay * decay);
    for (int group = 0; group < groups.length; group++) {
      sharedNoise.draw(trial, groups[group], row, 0, model.factors(), normals);
      advance(factors[group], innovation, 0);
    }
    int skipped = range.from() % NormalField.BATCH;
    privateNoise.draw(trial, 0, row, range.from() - skipped, range.to(), normals);
    advance(privateParts, innovation, skipped);
    for (int i = 0; i < currents.length; i++) {
      int neuron = range.from() + i;
      double sum = Vectors.dot(model.loadings()[neuron], factors[groupOfNeuron[i]]) + model.privateDeviations()[neuron] * privateParts[i];
      currents[i] = Math.abs(constants[i] + sum) > limits[i] ? Math.copySign(limits[i], constants[i] + sum) - constants[i] : sum;
    }
  }

  private void advance(double[] processes, double innovation, int firstNormal) {
    for (int i = 0; i < processes.length; i++) {
      processes[i] = decay * processes[i] + innovation * normals[firstNormal + i];
    }
  }
}

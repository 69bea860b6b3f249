package io.entrain.fit.teacher;

import static io.entrain.fit.teacher.Teacher.UNITS;

import io.entrain.engine.linalg.DenseRows;
import io.entrain.engine.linalg.RateNetworkKernel;
import java.util.Arrays;

/**
 * The weights from the state of a teacher to its currents or to its outputs: a row for each source, and a column for each receiver. The
 * first sources are the units. One constant source cancels what they would cause at their wanted rate, which decorrelates the gradients,
 * so its parameters differ from its weights.
 */
final class Layer {
  final int sources;
  final int receivers;

  /** What is trained, and its gradient, at {@code source * receivers + receiver}. */
  final float[] parameters;
  final float[] gradient;

  final DenseRows weights;

  /** The weights from the units, with a row for each receiver. */
  final DenseRows transposed;

  /** The factor of the learning rate for the weights from the units. */
  final float unitLearning;

  private final int constantSource;

  Layer(int sources, int receivers, int constantSource, float unitLearning) {
    this.sources = sources;
    this.receivers = receivers;
    this.constantSource = constantSource;
    this.unitLearning = unitLearning;
    parameters = new float[sources * receivers];
    gradient = new float[parameters.length];
    weights = matrix();
    transposed = new DenseRows(receivers, UNITS);
  }

  /** An empty matrix in the shape of the weights. */
  DenseRows matrix() {
    return new DenseRows(sources + RateNetworkKernel.TRIALS, receivers);
  }

  /** Sets the parameters or the gradient of some sources to 0. */
  void clear(float[] values, int fromSource, int toSource) {
    Arrays.fill(values, fromSource * receivers, toSource * receivers, 0);
  }

  /** Renews the weights after a change of the parameters. */
  void publish() {
    for (int source = 0; source < sources; source++) {
      weights.setRow(source, 0, parameters, source * receivers, receivers);
    }
    for (int receiver = 0; receiver < receivers; receiver++) {
      float sum = 0;
      for (int unit = 0; unit < UNITS; unit++) {
        sum += parameters[unit * receivers + receiver];
        transposed.set(receiver, unit, parameters[unit * receivers + receiver]);
      }
      weights.set(constantSource, receiver, weights.get(constantSource, receiver) - RateNetwork.WANTED_RATE * sum);
    }
  }

  /** Adds the derivatives by the weights of the sources from {@code first} on to the gradient. */
  void addGradient(DenseRows byWeights, int first) {
    float[] constant = new float[receivers];
    float[] row = new float[receivers];
    byWeights.getRow(constantSource, constant);
    for (int source = first; source < sources; source++) {
      float share = source < UNITS ? RateNetwork.WANTED_RATE : 0;
      byWeights.getRow(source, row);
      for (int receiver = 0; receiver < receivers; receiver++) {
        gradient[source * receivers + receiver] += row[receiver] - share * constant[receiver];
      }
    }
  }
}

package io.entrain.analysis;

import io.entrain.engine.linalg.Vectors;
import io.entrain.network.NeuronTable;
import io.entrain.training.metrics.RecordedUnits;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The courses of the targets of all neurons over all tasks, without their mean and size, for correlations between them. */
public final class TargetShapes {
  private final double[] @Nullable [] shapes;

  private TargetShapes(double[] @Nullable [] shapes) {
    this.shapes = shapes;
  }

  /** {@code targets}: a table for each task. Neurons without a target, or with a constant one, have no shape. */
  public static TargetShapes of(List<NeuronTable> targets) {
    double[] @Nullable [] shapes = new double[targets.getFirst().neurons().size()][];
    int rows = targets.stream().mapToInt(table -> table.rows().length).sum();
    for (int neuron = 0; neuron < shapes.length; neuron++) {
      double[] shape = new double[rows];
      int at = 0;
      for (NeuronTable table : targets) {
        for (int row = 0; row < table.rows().length; row++) {
          shape[at++] = table.get(row, neuron);
        }
      }
      shapes[neuron] = normalised(shape) ? shape : null;
    }
    return new TargetShapes(shapes);
  }

  TargetShapes withoutHidden(RecordedUnits units) {
    return new TargetShapes(Arrays.copyOf(shapes, units.count()));
  }

  /** Removes mean and size; false if there are none. */
  private static boolean normalised(double[] values) {
    double mean = 0;
    for (double value : values) {
      mean += value / values.length;
    }
    double squares = 0;
    for (int i = 0; i < values.length; i++) {
      values[i] -= mean;
      squares += values[i] * values[i];
    }
    double size = Math.sqrt(squares);
    for (int i = 0; i < values.length; i++) {
      values[i] /= size;
    }
    return size > 1e-6 * Math.abs(mean) && Double.isFinite(size);
  }

  /** Whether a neuron has a target that varies. */
  boolean has(int neuron) {
    return neuron < shapes.length && shapes[neuron] != null;
  }

  /** The correlations of the target of a neuron with those of others. All must have one. */
  double[] similarities(int neuron, int[] others) {
    double[][] rows = new double[others.length][];
    Arrays.setAll(rows, i -> shape(others[i]));
    return Vectors.dots(rows, rows.length, shape(neuron));
  }

  /** The row in which the target of a neuron is highest; rows count on from task to task. */
  int peak(int neuron) {
    double[] shape = shape(neuron);
    int highest = 0;
    for (int row = 1; row < shape.length; row++) {
      highest = shape[row] > shape[highest] ? row : highest;
    }
    return highest;
  }

  private double[] shape(int neuron) {
    double[] shape = shapes[neuron];
    if (shape == null) {
      throw new IllegalArgumentException("neuron " + neuron + " has no target that varies");
    }
    return shape;
  }
}

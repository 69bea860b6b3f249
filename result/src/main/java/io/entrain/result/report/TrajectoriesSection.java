package io.entrain.result.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.comparison.ComparedRates;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.ejml.data.DGrowArray;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.dense.row.SingularOps_DDRM;

/** Population trajectories: the PSTHs of the network and of the held-out trials, in the principal components of the held-out ones. */
final class TrajectoriesSection {
  private static final int COMPONENTS = 3;
  private static final int MAX_TASKS = 8;
  private static final int MAX_BINS = 40;

  private final ComparedRates rates;
  private final int tasks;
  private final int rowsPerBin;
  private final int bins;
  private final double[] meansHz;

  private TrajectoriesSection(ComparedRates rates, int scoredTasks) {
    this.rates = rates;
    float[][][] recorded = rates.recordedHz();
    tasks = Math.min(MAX_TASKS, scoredTasks);
    rowsPerBin = Math.ceilDiv(recorded[0].length, MAX_BINS);
    bins = recorded[0].length / rowsPerBin;
    meansHz = Vectors.of(
        recorded[0][0].length, neuron -> IntStream.range(0, tasks).boxed()
            .flatMapToDouble(task -> Arrays.stream(rates.recordedHz(task, neuron))).filter(Double::isFinite).average().orElse(0));
  }

  /** The times, and for each component its share of the variance and both time courses in each of the first scored tasks. */
  static ObjectNode of(ComparedRates rates, int scoredTasks, double rowMs) {
    return new TrajectoriesSection(rates, scoredTasks).json(rowMs);
  }

  private ObjectNode json(double rowMs) {
    DMatrixRMaj recorded = centred(rates.recordedHz());
    DMatrixRMaj model = centred(rates.modelHz());
    DMatrixRMaj products = CommonOps_DDRM.multTransB(recorded, recorded, null);
    DMatrixRMaj courses = new DMatrixRMaj(1, 1);
    DGrowArray variances = new DGrowArray();
    SingularOps_DDRM.svd(products, new DMatrixRMaj(1, 1), variances, courses);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.set("times_ms", Series.numbers(Vectors.of(bins, bin -> (bin + 0.5) * rowsPerBin * rowMs)));
    ArrayNode components = json.putArray("components");
    for (int k = 0; k < Math.min(COMPONENTS, Math.min(tasks * bins, meansHz.length)) && variances.get(k) > 0; k++) {
      DMatrixRMaj direction = CommonOps_DDRM.mult(CommonOps_DDRM.extractRow(courses, k, null), recorded, null);
      CommonOps_DDRM.divide(direction, Math.copySign(Math.sqrt(variances.get(k)), CommonOps_DDRM.elementSum(direction)));
      ObjectNode component = components.addObject().put("variance", Series.number(variances.get(k) / CommonOps_DDRM.trace(products)));
      project(recorded, direction, component.putArray("recorded"));
      project(model, direction, component.putArray("model"));
    }
    return json;
  }

  /** A row for each task and bin, without the recorded mean of each neuron. What was not observed counts as this mean. */
  private DMatrixRMaj centred(float[][][] hz) {
    DMatrixRMaj matrix = new DMatrixRMaj(tasks * bins, meansHz.length);
    for (int task = 0; task < tasks; task++) {
      for (int row = 0; row < bins * rowsPerBin; row++) {
        for (int neuron = 0; neuron < meansHz.length; neuron++) {
          boolean observed = Float.isFinite(rates.recordedHz()[task][row][neuron] + hz[task][row][neuron]);
          matrix.add(task * bins + row / rowsPerBin, neuron, observed ? (hz[task][row][neuron] - meansHz[neuron]) / rowsPerBin : 0);
        }
      }
    }
    return matrix;
  }

  private void project(DMatrixRMaj matrix, DMatrixRMaj direction, ArrayNode ofTasks) {
    double[] course = CommonOps_DDRM.multTransB(matrix, direction, null).getData();
    for (int task = 0; task < tasks; task++) {
      ofTasks.add(Series.numbers(Arrays.copyOfRange(course, task * bins, (task + 1) * bins)));
    }
  }
}

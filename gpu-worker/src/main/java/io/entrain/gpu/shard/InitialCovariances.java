package io.entrain.gpu.shard;

import io.entrain.config.CovarianceConfig;
import io.entrain.engine.learning.InitialCovariance;
import io.entrain.engine.learning.InputPenalties;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.PlasticLayout;
import io.entrain.gpu.layout.TriangleLayout;
import io.entrain.network.SynapseTable;
import java.lang.ref.Reference;
import java.util.Arrays;

/** Creates the covariances P of a range of neurons, with their values before learning. */
final class InitialCovariances {
  private InitialCovariances() {}

  /**
   * @param vectors arrays for the gain
   * @param initial their values
   * @param model has the initial weights, with a row for each neuron of the range
   */
  static DeviceGain create(
      Device device,
      DeviceInputs inputs,
      GainVectors vectors,
      CovarianceConfig.Stored stored,
      InitialCovariance initial,
      NetworkModel model) {
    TriangleLayout triangles = new TriangleLayout(inputs.layout());
    DeviceGain gain =
        switch (stored.format()) {
          case FLOAT32, FLOAT64 -> TriangleLayout.suits(model.numerics(), triangles.count(), inputs.layout().maxInputs())
              ? new TriangleCovariances(device, triangles, vectors, model.numerics())
              : new DeviceCovariances(device, inputs.layout(), vectors, model.numerics(), model.traceDecay());
          case FLOAT16, INT32, INT16 -> new RoundedCovariances(device, inputs.layout(), vectors, stored);
        };
    boolean onDevice = initial.changes() == null && stored.copyPrecision(device.precision()) == device.precision();
    if (onDevice && gain instanceof DeviceCovariances covariances) {
      computeOnDevice(device, inputs, covariances.buffer(), initial.penalties());
    } else {
      compute(inputs.layout(), gain.rows(), initial, stored.scale(), model.plasticSynapses());
      gain.synchronise();
    }
    return gain;
  }

  private static void computeOnDevice(Device device, DeviceInputs inputs, DeviceBuffer covariances, InputPenalties penalties) {
    if (inputs.layout().batches() == 0) {
      return;
    }
    DeviceBuffer batches = device.copyOf(inputs.layout().batchTable());
    DeviceBuffer lanes = device.copyOf(inputs.layout().laneTable());
    try {
      KernelArguments arguments = new KernelArguments();
      arguments.pointer(batches).pointer(lanes).pointer(inputs.weights().buffer()).pointer(covariances);
      arguments.float64(penalties.penlamFF()).float64(penalties.penlambda()).float64(penalties.penmu()).int32(penalties.feedForward());
      device.kernel("initial_covariances").launch(Launch.of(inputs.layout().batches(), PlasticLayout.LANES, 0), arguments);
    } finally {
      Reference.reachabilityFence(batches);
      Reference.reachabilityFence(lanes);
    }
  }

  private static void compute(PlasticLayout layout, LearnedRows rows, InitialCovariance initial, double scale, SynapseTable plastic) {
    for (int local = 0; local < layout.range().size(); local++) {
      if (layout.firstWithSameLane(local) != local) {
        continue;
      }
      double[] weights = new double[layout.inDegree(local)];
      int row = plastic.begin(layout.range().from() + local);
      for (int input = 0; input < weights.length; input++) {
        weights[input] = plastic.weights().get(row + input);
      }
      double[] triangle = new double[rows.length(local)];
      initial.fill(Arrays.copyOfRange(plastic.partners(), row, row + weights.length), weights, triangle);
      for (int i = 0; i < triangle.length; i++) {
        triangle[i] *= scale;
      }
      rows.set(local, RealArray.copyOf(rows.precision(), triangle, triangle.length), 0, triangle.length);
    }
  }
}

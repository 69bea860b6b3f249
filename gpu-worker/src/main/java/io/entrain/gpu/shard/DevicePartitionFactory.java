package io.entrain.gpu.shard;

import io.entrain.config.CovarianceConfig;
import io.entrain.engine.learning.InitialCovariance;
import io.entrain.engine.learning.InputPenalties;
import io.entrain.engine.learning.Sharing;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.Partition;
import io.entrain.engine.simulation.PartitionFactory;
import io.entrain.engine.simulation.TrainablePartition;
import io.entrain.engine.synapse.TraceUpdater;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.kernel.SharedDevice;
import io.entrain.gpu.layout.Blocks;
import io.entrain.network.NeuronRange;
import java.util.List;
import java.util.function.BiFunction;

/** Creates the partitions of a network on some devices, in turn. */
public final class DevicePartitionFactory implements PartitionFactory {
  private final List<SharedDevice> devices;
  private final NetworkModel model;
  private final BiFunction<Device, Integer, Blocks> blocks;
  private final InputPenalties penalties;

  /** Divides the neurons of each partition among the multiprocessors of its device, unless the network is small. */
  public DevicePartitionFactory(List<SharedDevice> devices, NetworkModel model) {
    this(devices, model, (device, neurons) -> Blocks.of(neurons, model, device.facts()));
  }

  /** As the other constructor, with another division of a number of neurons. */
  DevicePartitionFactory(List<SharedDevice> devices, NetworkModel model, BiFunction<Device, Integer, Blocks> blocks) {
    this.devices = devices;
    this.model = model;
    this.blocks = blocks;
    penalties = InputPenalties.of(model.learning(), model.feedForward());
  }

  @Override
  public TrainablePartition forTraining(NeuronRange range, int index) {
    Device device = device(range, index);
    return device.call(() -> {
      DeviceInputs inputs = inputs(device, range, sharing());
      int[] sources = inputs.layout().sources(model.plasticSynapses(), inputs.presynaptic()::number, inputs.presynaptic().count());
      GainVectors vectors = GainVectors.allocate(device, sources);
      DeviceGain gain =
          switch (model.numerics().covariance()) {
            case CovarianceConfig.Stored stored ->
                InitialCovariances.create(device, inputs, vectors, stored, new InitialCovariance(penalties, model.changePenalty()), model);
            case CovarianceConfig.FromHistory(int updates) -> new DeviceHistory(device, inputs, vectors, penalties, updates);
          };
      return new DeviceTrainablePartition(device, model, inputs, gain);
    });
  }

  /** The device for a partition, which then owns the arrays that are allocated there. */
  private Device device(NeuronRange range, int index) {
    SharedDevice shared = devices.get(index % devices.size());
    boolean hasPeers = devices.size() > 1 && range.size() < model.neurons();
    return hasPeers ? Device.withPeers(shared, model.numerics().state()) : new Device(shared, model.numerics().state());
  }

  /** Which neurons can share a covariance, or the gain that replaces it. */
  private Sharing sharing() {
    return switch (model.numerics().covariance()) {
      case CovarianceConfig.Stored _ -> Sharing.ofStored(penalties);
      case CovarianceConfig.FromHistory _ -> Sharing.ofHistory(penalties);
    };
  }

  @Override
  public Partition withoutLearning(NeuronRange range, int index) {
    Device device = device(range, index);
    return device.call(() -> new DevicePartition(device, model, inputs(device, range, Sharing.NONE)));
  }

  private DeviceInputs inputs(Device device, NeuronRange range, Sharing sharing) {
    return DeviceInputs.of(device, model, range, sharing, blocks.apply(device, range.size()));
  }

  /** Returns an updater that does nothing: each partition updates the traces of the whole network itself. */
  @Override
  public TraceUpdater traceUpdater(NeuronRange range) {
    return new TraceUpdater() {
      @Override
      public void begin() {}

      @Override
      public void addSpike(int neuron, int step) {}

      @Override
      public void set(double[] values) {}

      @Override
      public void advanceTo(int step) {}
    };
  }
}

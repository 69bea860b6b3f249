package io.entrain.gpu.shard;

import io.entrain.engine.learning.Sharing;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.Blocks;
import io.entrain.gpu.layout.PlasticLayout;
import io.entrain.gpu.layout.PresynapticNeurons;
import io.entrain.gpu.layout.SpikeTargets;
import io.entrain.network.NeuronRange;

/**
 * The inputs of a range of neurons: their synapses and plastic weights. Partitions that do not learn may share them.
 *
 * @param presynaptic the neurons that can be presynaptic
 * @param layout where the weights and covariances are
 * @param blocks how the range is divided among blocks of threads
 */
record DeviceInputs(
    PresynapticNeurons presynaptic, PlasticLayout layout, Blocks blocks, DeviceWeights weights, DeviceSynapses synapses) {
  static DeviceInputs of(Device device, NetworkModel model, NeuronRange range, Sharing sharing, Blocks blocks) {
    PresynapticNeurons presynaptic = new PresynapticNeurons(model.neurons(), model.feedForward());
    PlasticLayout layout = new PlasticLayout(model.plasticSynapses(), range, sharing);
    DeviceWeights weights = new DeviceWeights(device, layout, model.plasticSynapses());
    SpikeTargets targets = new SpikeTargets(model, layout, blocks, presynaptic.count(), presynaptic::number);
    DeviceSynapses synapses = new DeviceSynapses(device, targets, blocks, weights.buffer(), model.time().delaySteps());
    return new DeviceInputs(presynaptic, layout, blocks, weights, synapses);
  }
}

package io.entrain.gpu.shard;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.BlockMemory;
import io.entrain.gpu.layout.Blocks;
import io.entrain.gpu.layout.SpikeTargets;

/** All synapses onto a range of neurons, as spikes need them: by presynaptic neuron and block. */
final class DeviceSynapses {
  /** With more spikes, all threads have enough to do. */
  private static final int MOST_SPIKES_PER_PASS = 512;

  /** Share of the shared memory that a block uses if it suffices. The rest of a multiprocessor's memory is its cache. */
  private static final double MODEST_SHARE = 0.7;

  /** A block delivers at least so many spikes at the same time, if its memory and its threads suffice. */
  private static final int MIN_CONCURRENT_SPIKES = 4;

  private final Blocks blocks;
  private final DeviceBuffer begin;
  private final DeviceBuffer synapses;
  private final DeviceBuffer staticWeights;
  private final DeviceBuffer plasticWeights;
  private final int longestList;
  private final int spikesPerPass;
  private final int threadsPerSpike;
  private final int sharedBytes;

  /** Shared memory for the state of the neurons; 0 if there are several blocks, or if it does not fit. */
  private final int stateBytes;

  private final Kernel kernel;
  private final KernelArguments arguments = new KernelArguments();

  /**
   * @param plasticWeights the weights to which the plastic synapses of {@code targets} refer
   * @throws IllegalArgumentException if a presynaptic neuron has more synapses onto the neurons of a block than its memory can hold
   */
  DeviceSynapses(Device device, SpikeTargets targets, Blocks blocks, DeviceBuffer plasticWeights, int delaySteps) {
    this.blocks = blocks;
    this.plasticWeights = plasticWeights;
    begin = device.copyOf(targets.begin());
    synapses = device.copyOf(targets.synapses());
    staticWeights = device.copyOf(targets.staticWeights());
    longestList = Math.max(1, targets.longestList());
    threadsPerSpike = threadsPerSpike(targets.meanList(), blocks);
    BlockMemory memory = new BlockMemory(blocks, device.precision());
    long forOneSpike = memory.delivery(1, longestList);
    int most = device.facts().sharedBytesPerBlock();
    stateBytes = blocks.count() == 1 && memory.state(delaySteps) + forOneSpike <= most ? (int) memory.state(delaySteps) : 0;
    long wanted = Math.max((long) (MODEST_SHARE * most) - stateBytes, memory.delivery(MIN_CONCURRENT_SPIKES, longestList));
    long least = memory.delivery(0, longestList);
    spikesPerPass = (int) Math.min((Math.min(most - stateBytes, wanted) - least) / (forOneSpike - least), MOST_SPIKES_PER_PASS);
    if (spikesPerPass < 1) {
      throw new IllegalArgumentException(
          "a neuron has %d synapses onto %d others: too many for a device with %d bytes of shared memory in a block"
              .formatted(longestList, blocks.neuronsPerBlock(), device.facts().sharedBytesPerBlock()));
    }
    sharedBytes = (int) memory.delivery(spikesPerPass, longestList);
    kernel = device.kernel("deliver");
  }

  /** The smallest power of two that is not below the mean length of a list. Only the lists of a single block get more than a warp. */
  private static int threadsPerSpike(double meanList, Blocks blocks) {
    int inOneBlock = Math.min(Integer.lowestOneBit(blocks.threads()), blocks.threads() / MIN_CONCURRENT_SPIKES);
    int most = blocks.count() > 1 ? Blocks.WARP : Math.max(Blocks.WARP, inOneBlock);
    int threads = 1;
    while (threads < meanList && 2 * threads <= most) {
      threads *= 2;
    }
    return threads;
  }

  /** Shared memory that a block needs to deliver spikes. */
  int sharedBytes() {
    return sharedBytes;
  }

  /** Further shared memory with which a single block keeps the state of its neurons there; 0 if it cannot. */
  int stateBytes() {
    return stateBytes;
  }

  /** Adds the structure {@code Synapses}. */
  void addTo(KernelArguments target, boolean plastic) {
    target.pointer(begin).pointer(synapses).pointer(staticWeights).pointer(plasticWeights);
    target.int32(blocks.neuronsPerBlock()).int32(longestList).int32(spikesPerPass).int32(threadsPerSpike);
    target.int32(plastic ? 1 : 0);
  }

  /**
   * Adds the charge of the spikes of some steps, at most one synaptic delay, to the charge that will arrive.
   *
   * @param spikes spikes of all presynaptic neurons
   * @param plastic whether plastic synapses deliver charge
   */
  void deliver(int first, int last, SpikeHistory spikes, DeviceCurrents currents, boolean plastic) {
    arguments.clear();
    addTo(arguments, plastic);
    currents.addTo(arguments);
    spikes.addTo(arguments);
    arguments.int32(first).int32(last);
    kernel.launch(Launch.of(blocks.count(), blocks.threads(), sharedBytes), arguments);
  }
}

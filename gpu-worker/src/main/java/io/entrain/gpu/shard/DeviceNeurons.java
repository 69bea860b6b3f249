package io.entrain.gpu.shard;

import io.entrain.cell.EquationModel;
import io.entrain.cell.NeuronConstants;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.Blocks;
import io.entrain.gpu.layout.TrialSegments;
import io.entrain.network.NeuronRange;
import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.Nullable;

/** The neurons of a range: their state, what drives them, and the kernel that simulates their steps. */
final class DeviceNeurons {
  private final Device device;
  private final TimeConfig time;
  private final NeuronRange range;
  private final Blocks blocks;
  private final DeviceSynapses synapses;
  private final DeviceCurrents currents;
  private final DeviceCells cells;
  private final DeviceNoise noise;
  private final DeviceStimulus stimulus;
  private final DeviceFeedForward feedForward;
  private final DeviceGuidance guidance;
  private final int refractorySteps;
  private final DeviceBuffer potentials;
  private final DeviceBuffer potentialsBeforeReset;
  private final DeviceBuffer refractoryUntil;
  private final DeviceBuffer spikeCounts;
  private final DeviceExchange exchange;

  /** Whether one block simulates the whole network, with the state in its shared memory. */
  private final boolean alone;

  private final Kernel kernel;
  private final KernelArguments arguments = new KernelArguments();
  private TrialKind kind = TrialKind.INITIAL;
  private @Nullable DevicePerturbation perturbation;

  DeviceNeurons(Device device, NetworkModel model, DeviceInputs inputs, DeviceExchange exchange, DeviceTargets targets) {
    NeuronConstants constants = model.constants();
    NeuronRange range = inputs.layout().range();
    this.device = device;
    time = model.time();
    this.range = range;
    this.exchange = exchange;
    blocks = inputs.blocks();
    synapses = inputs.synapses();
    currents = new DeviceCurrents(device, constants.synapses(), range);
    cells = DeviceCells.of(device, constants, range, 1);
    noise = new DeviceNoise(device, constants.noise(), range, TrialSegments.STEPS, model.learning().noiseInError());
    stimulus = new DeviceStimulus(device, time, range.size());
    feedForward = new DeviceFeedForward(device, time, inputs.presynaptic());
    guidance = new DeviceGuidance(device, time, inputs.layout(), targets);
    refractorySteps = constants.refractorySteps();
    potentials = device.zeros(range.size());
    potentialsBeforeReset = device.zeros(range.size());
    refractoryUntil = device.integers(range.size());
    spikeCounts = device.integers(range.size());
    alone = range.size() == model.neurons() && synapses.stateBytes() > 0 && !(constants.cell() instanceof EquationModel);
    kernel = device.kernel("steps_" + cells.name() + (alone ? "_alone" : ""));
  }

  /** Resets the state to that before step 1. */
  void begin(TrialKind trialKind, TrialInputs inputs) {
    kind = trialKind;
    double[] v0 = new double[range.size()];
    inputs.initialPotentials(range, v0);
    device.write(potentials, 0, RealArray.copyOf(device.precision(), v0, v0.length), 0, v0.length);
    currents.begin(inputs);
    if (noise.isPresent()) {
      noise.begin(inputs.noise(range));
    }
    stimulus.begin(kind == TrialKind.INITIAL ? null : inputs.stimulus(range));
    feedForward.begin(kind, inputs);
    guidance.begin(inputs, kind == TrialKind.TRAINING ? inputs.guidance() : 0);
    perturbation = inputs.perturbation().map(this::onDevice).orElse(null);
    refractoryUntil.fill(-1);
    spikeCounts.fill(0);
  }

  /** Successive trials often have the same change, whose course can be large. */
  private DevicePerturbation onDevice(NeuronPerturbation change) {
    return perturbation != null && perturbation.change().equals(change)
        ? perturbation
        : new DevicePerturbation(device, change, range, time.steps());
  }

  /** The address of the bitmap of the neurons that are held in a step; 0 if there are none. */
  long heldIn(int step) {
    return perturbation == null ? 0 : perturbation.heldIn(step);
  }

  /** Selects the inputs of a launch that begins with this step. Returns the last step that has the same ones. */
  int advanceInputsTo(int step) {
    return Math.min(currents.external().advanceTo(step), guidance.sameTargetsUntil(step));
  }

  DeviceFeedForward feedForward() {
    return feedForward;
  }

  DeviceCurrents currents() {
    return currents;
  }

  /**
   * Simulates some steps of one {@linkplain TrialSegments segment}.
   *
   * @param fired bitmaps of the neurons that fire; written
   * @param spikes bitmaps of all presynaptic neurons; written if {@code connected}
   * @param sampler samples the currents; null: nothing does
   * @param connected whether spikes are exchanged and delivered once in every synaptic delay; otherwise, there are at most as many steps as
   *     the delay has
   */
  void simulate(
      int first, int last, SpikeHistory fired, SpikeHistory spikes, @Nullable DeviceSampler sampler, boolean connected) {
    noise.load(first, last);
    feedForward.load(first);
    stimulus.load(first);
    arguments.clear();
    cells.addTo(arguments);
    currents.addTo(arguments);
    noise.addTo(arguments);
    stimulus.addTo(arguments);
    guidance.addTo(arguments, first);
    if (perturbation == null) {
      DevicePerturbation.addNoneTo(arguments);
    } else {
      perturbation.addTo(arguments);
    }
    if (sampler == null) {
      DeviceSampler.addNoneTo(arguments);
    } else {
      sampler.addTo(arguments);
    }
    synapses.addTo(arguments, kind != TrialKind.INITIAL);
    fired.addTo(arguments);
    spikes.addTo(arguments);
    feedForward.addTo(arguments);
    exchange.addTo(arguments, blocks);
    arguments.pointer(potentials).pointer(refractoryUntil).pointer(spikeCounts).pointer(potentialsBeforeReset);
    arguments.int32(refractorySteps).int32(first).int32(last).int32(connected ? 1 : 0);
    int sharedBytes = synapses.sharedBytes() + (alone ? synapses.stateBytes() : 0);
    kernel.launch(new Launch(blocks.count(), blocks.threads(), sharedBytes, connected && blocks.count() > 1), arguments);
  }

  /** Refuses the cells if their state has diverged in the steps so far. */
  void requireBounded() {
    cells.requireBounded();
  }

  /** Adds the charge of spikes from all ranges; see {@link DeviceSynapses#deliver}. */
  void deliver(int first, int last, SpikeHistory spikes) {
    synapses.deliver(first, last, spikes, currents, kind != TrialKind.INITIAL);
  }

  /** Copies the potentials in the last step that was simulated, after or before neurons above threshold were reset. */
  void copyPotentials(boolean afterReset, double[] out) {
    System.arraycopy(device.read(afterReset ? potentials : potentialsBeforeReset, range.size()), 0, out, 0, range.size());
  }

  /** Copies the number of spikes of each neuron in this trial. */
  void copySpikeCounts(int[] out) {
    spikeCounts.read(0, MemorySegment.ofArray(out));
  }
}

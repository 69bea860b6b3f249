package io.entrain.gpu.batch;

import io.entrain.cell.EquationModel;
import io.entrain.cell.GlifModel;
import io.entrain.cell.LifModel;
import io.entrain.cell.NeuronConstants;
import io.entrain.cell.ScalarCellModel;
import io.entrain.config.FeedForwardFiring;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.Blocks;
import io.entrain.gpu.shard.DeviceCells;
import io.entrain.gpu.shard.DeviceCurrents;
import io.entrain.gpu.shard.DeviceNoise;
import io.entrain.random.NormalTable;

/** The constants of a network on a device, and the kernels that compute a group of its trials, each in one block. */
final class TrialKernels {
  /** The parts into which the steps of a trial are divided to list its spikes, and so the warps for one kind of neurons. */
  static final int LISTED_PARTS = 8;

  /** The threads of a block in the kernels before and after the steps. */
  private static final int THREADS = 256;

  private final Device device;
  private final NetworkModel model;
  private final TrialLayout layout;
  private final StepSchedule schedule;
  private final DeviceBuffer scheduledSteps;
  private final DeviceBuffer rowWindows;
  private final DeviceBuffer staticWeights;
  private final DeviceBuffer plasticWeights;
  private final DeviceBuffer normalTable;
  private final DeviceBuffer external;

  /** The spread and the centre of the initial potentials; both are empty if the host draws the potentials. */
  private final DeviceBuffer spreads;

  private final DeviceBuffer centres;
  private final DeviceCurrents currents;
  private final DeviceNoise noise;
  private final KernelArguments arguments = new KernelArguments();
  private DeviceCells cells;
  private int trialsOfCells = 1;

  TrialKernels(Device device, NetworkModel model, DenseWeights weights) {
    this.device = device;
    this.model = model;
    layout = TrialLayout.of(model);
    NeuronConstants constants = model.constants();
    cells = DeviceCells.of(device, constants, layout.range(), trialsOfCells);
    currents = new DeviceCurrents(device, constants.synapses(), layout.range());
    noise = new DeviceNoise(device, constants.noise(), layout.range(), 1, model.learning().noiseInError());
    schedule = new StepSchedule(model.time());
    scheduledSteps = device.copyOf(schedule.steps());
    rowWindows = device.copyOf(schedule.rows());
    staticWeights = device.copyOf(weights.fixed());
    plasticWeights = device.copyOf(weights.plastic());
    normalTable = device.copyOf(new RealArray.Float32(NormalTable.floatNumbers()));
    external = device.doubles(layout.neurons(), neuron -> constants.synapses().externalInput()[neuron]);
    double[] thresholds = switch (constants.cell()) {
      case LifModel lif -> lif.threshold();
      case GlifModel glif -> glif.threshold();
      case EquationModel _, ScalarCellModel _ -> new double[0];
    };
    centres = device.doubles(thresholds.length, neuron -> constants.cell().initialPotential(neuron, 0));
    spreads = device.doubles(thresholds.length, neuron -> thresholds[neuron] - constants.cell().initialPotential(neuron, 0));
  }

  /** See {@link StepSchedule#sums}. */
  int currentSums() {
    return schedule.sums();
  }

  /** The memory that the cells of a trial take. */
  long cellBytes() {
    return cells.stateBytes() / trialsOfCells;
  }

  /** Whether {@link #draw} draws the initial potentials. Those of equations can be any formula. */
  boolean drawsPotentials() {
    return spreads.bytes() > 0;
  }

  /** Draws the inputs. {@code trials}: the structures {@code Trial}, here and below. */
  void draw(DeviceBuffer trials, int count) {
    TimeConfig time = layout.time();
    layout.addTo(arguments.clear().pointer(trials));
    arguments.pointer(spreads).pointer(centres).pointer(external).pointer(normalTable).float64(time.dtMs());
    arguments.int32(time.silentSteps()).int32(time.stimOffStep()).int32(time.feedForwardInterval());
    arguments.int32(model.learning().feedForwardFiring() == FeedForwardFiring.REGULAR ? 1 : 0);
    device.kernel("draw_inputs").launch(Launch.of(count, THREADS, 0), arguments);
  }

  /**
   * Simulates steps until each trial has ended, or has done so much work.
   *
   * @param reached the last step of each trial; written, and read if the trials are resumed
   */
  void simulate(DeviceBuffer trials, int count, DeviceBuffer reached, boolean resumes, int maxWork) {
    if (count > trialsOfCells && cells.stateBytes() > 0) {
      cells = DeviceCells.of(device, model.constants(), layout.range(), count);
      trialsOfCells = count;
    }
    cells.addTo(arguments.clear());
    currents.addTo(arguments);
    noise.addTo(arguments);
    arguments.int32(model.constants().refractorySteps()).int32(DeviceCurrents.number(model.learning().correlatedCurrent()));
    layout.addTo(arguments.pointer(trials));
    arguments.pointer(scheduledSteps).pointer(staticWeights).pointer(plasticWeights).pointer(normalTable).pointer(reached);
    arguments.int32(resumes ? 1 : 0).int32(maxWork).int32(layout.time().stimOnStep() + 1).int32(layout.time().stimOffStep() - 1);
    boolean narrow = model.constants().cell() instanceof LifModel && !layout.isWide();
    device.kernel("trials_" + cells.name() + (narrow ? "_narrow" : "")).launch(Launch.of(count, layout.threads(), 0), arguments);
  }

  /** Refuses the cells, as processors would, if they have diverged. */
  void requireBounded() {
    cells.requireBounded();
  }

  /** Reduces the sampled currents as the probes of each trial say. */
  void reduceCurrents(DeviceBuffer trials, int count) {
    layout.addTo(arguments.clear().pointer(trials));
    device.kernel("reduce_currents").launch(Launch.of(count, THREADS, 0), arguments.pointer(rowWindows));
  }

  /**
   * Counts or lists the spikes of some trials.
   *
   * @param trials the address of the first trial
   * @param places a number for each part of each trial, first for the network and then for the feed-forward neurons
   * @param steps the address of the list of steps, which begins at the places; 0: the spikes of each part are counted in the places
   */
  void listSpikes(long trials, int count, DeviceBuffer places, long steps, long neurons) {
    layout.addTo(arguments.clear().int64(trials));
    arguments.pointer(places).int64(steps).int64(neurons);
    device.kernel("list_spikes").launch(Launch.of(count, 2 * LISTED_PARTS * Blocks.WARP, 0), arguments);
  }
}

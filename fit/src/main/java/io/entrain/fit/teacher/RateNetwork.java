package io.entrain.fit.teacher;

import static io.entrain.fit.teacher.Teacher.UNITS;

import io.entrain.engine.linalg.RateNetworkKernel;
import io.entrain.input.TransferFunction;
import io.entrain.random.NormalTable;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import java.util.List;

/**
 * The units and the weights of a teacher. Its state is a row of traces: those of the units, of the inputs, and of the tonic neuron, and
 * then the number 1. Traces of units count in {@link #UNIT_HZ}, and currents in the unit of the cell.
 */
final class RateNetwork {
  static final double UNIT_HZ = 30;

  /** The mean rate to which a penalty draws each unit, in {@link #UNIT_HZ}. */
  static final float WANTED_RATE = 0.5f;

  /** The table of the transfer function covers these distances from the current for the initial rate. */
  private static final double MAX_BELOW = 4;
  private static final double MAX_ABOVE = 12;
  private static final int POINTS = 2048;

  /** Lower rates would lead to subnormal numbers, which are slow. */
  private static final double MIN_HZ = 1e-8;

  private static final double INITIAL_HZ = 12;
  private static final double INITIAL_RECURRENT = 0.05;
  private static final double INITIAL_INPUT = 0.3;
  private static final double INITIAL_READOUT = 0.0125;
  private static final double INITIAL_EXCITATION = 0.5;
  private static final double INITIAL_INHIBITION = -1.6;

  /** A unit begins with a synapse onto itself, which slows its decay, so that gradients reach across a delay. */
  private static final double INITIAL_SELF = 0.3;

  /** Noisy gradients make weights wander. With the full learning rate, the network becomes chaotic before it has found a hard task. */
  private static final float RECURRENT_LEARNING = 0.3f;

  final Recurrence recurrence;
  final int usedUnits;
  final Layer currents;
  final Layer outputs;

  /** The columns of the state that hold the tonic trace and the number 1. */
  final int tonic;
  final int one;

  /** The units with the noise of Poisson neurons. */
  private final RateNetworkKernel.Units units;

  RateNetwork(TeacherDesign design, TransferFunction cell, InputTraces inputs, double stepMs, Loss loss) {
    recurrence = design.recurrence();
    usedUnits = design.usedUnits();
    tonic = UNITS + inputs.inputs();
    one = tonic + 1;
    double initial = (cell.meanInput(INITIAL_HZ) - design.externalInput()) / cell.unit();
    double spacing = (MAX_BELOW + MAX_ABOVE) / POINTS;
    float[] roots = new float[POINTS];
    for (int i = 0; i < POINTS; i++) {
      double current = design.externalInput() + (initial - MAX_BELOW + i * spacing) * cell.unit();
      roots[i] = (float) Math.sqrt(Math.max(MIN_HZ, cell.rate(current)) / UNIT_HZ);
    }
    double spikesPerStep = UNIT_HZ * stepMs / 1000 * Math.max(1, (double) design.neurons() / UNITS);
    units = new RateNetworkKernel.Units(
        roots, (float) (1 / spacing), (float) ((MAX_BELOW - initial) / spacing), (float) inputs.kept(),
        (float) (1 / Math.sqrt(spikesPerStep)), NormalTable.floatNumbers());
    currents = new Layer(tonic + 1, UNITS, tonic, RECURRENT_LEARNING);
    outputs = new Layer(one + 1, loss.channels(), one, 1);
    initialise(RandomStream.of(design.seed(), "teacher-weights"), initial);
    publish();
  }

  private void initialise(RandomStream random, double tonicCurrent) {
    for (int source = 0; source < tonic; source++) {
      double[] normals = random.normals(source, 0, UNITS + outputs.receivers);
      for (int unit = 0; unit < UNITS; unit++) {
        double weight =
            source < UNITS ? recurrentWeight(source, unit, normals[unit]) : INITIAL_INPUT * normals[unit] / Math.sqrt(tonic - UNITS);
        currents.parameters[source * UNITS + unit] = (float) weight;
      }
      for (int output = 0; output < outputs.receivers && source < UNITS; output++) {
        outputs.parameters[source * outputs.receivers + output] = (float) (INITIAL_READOUT * normals[UNITS + output]);
      }
    }
    Arrays.fill(currents.parameters, tonic * UNITS, one * UNITS, (float) tonicCurrent);
    layers().forEach(layer -> layer.clear(layer.parameters, usedUnits, UNITS));
  }

  private double recurrentWeight(int source, int unit, double normal) {
    double self = source == unit ? INITIAL_SELF : 0;
    double size = INITIAL_RECURRENT * Math.abs(normal);
    return switch (recurrence) {
      case FREE -> self + INITIAL_RECURRENT * normal;
      case DALE -> source < excitatoryUnits() ? self + INITIAL_EXCITATION * size : INITIAL_INHIBITION * size;
      case NONE -> 0;
    };
  }

  /** The equations of the units, with a multiple of the noise of Poisson neurons. */
  RateNetworkKernel.Units units(double noise) {
    return new RateNetworkKernel.Units(
        units.roots(), units.scale(), units.shift(), units.kept(), (float) (noise * units.noise()), units.normals());
  }

  /** With Dale's law, so many units are excitatory. */
  private int excitatoryUnits() {
    return 3 * usedUnits / 4;
  }

  List<Layer> layers() {
    return List.of(currents, outputs);
  }

  /** The first column of the state from which the units get currents. */
  int firstSource() {
    return recurrence == Recurrence.NONE ? UNITS : 0;
  }

  /** Removes the gradient of the weights that must stay 0. */
  void maskGradient(boolean readsInputs) {
    layers().forEach(layer -> layer.clear(layer.gradient, usedUnits, UNITS));
    outputs.clear(outputs.gradient, readsInputs ? tonic : UNITS, one);
  }

  /** Enforces Dale's law on changed parameters, and renews the weights. */
  void publish() {
    if (recurrence == Recurrence.DALE) {
      float[] weights = currents.parameters;
      for (int i = 0; i < UNITS * UNITS; i++) {
        weights[i] = i < excitatoryUnits() * UNITS ? Math.max(0, weights[i]) : Math.min(0, weights[i]);
      }
    }
    currents.publish();
    outputs.publish();
  }
}

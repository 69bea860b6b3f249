package io.entrain.fit.teacher;

import static io.entrain.fit.teacher.Teacher.UNITS;

import io.entrain.engine.linalg.DenseRows;
import io.entrain.engine.linalg.Vectors;
import java.util.stream.IntStream;

/**
 * The weights of a trained teacher for spiking neurons. Each neuron gets the incoming weights of its unit, and the outgoing weights of a
 * unit are divided equally among its neurons. A weight multiplies a spike trace in 1/ms, as in the engine. Immutable.
 */
public final class CopiedWeights {
  private final int neurons;
  private final int usedUnits;
  private final int inputs;
  private final int[] groupSizes = new int[UNITS];

  /** By receiver and then by source: the units, the inputs, and the tonic neuron. */
  private final double[][] ofUnits;
  private final double[][] ofOutputs;
  private final double[] constants;
  private final double[] losses;

  CopiedWeights(RateNetwork network, InputTraces traces, Loss loss, int neurons, double currentUnit, double[] losses) {
    this.neurons = neurons;
    this.losses = losses;
    usedUnits = network.usedUnits;
    inputs = traces.inputs();
    IntStream.range(0, neurons).forEach(neuron -> groupSizes[unit(neuron)]++);
    DenseRows readout = network.outputs.weights;
    ofUnits =
        IntStream.range(0, UNITS).mapToObj(unit -> copy(network.currents.weights, unit, currentUnit, traces)).toArray(double[][]::new);
    ofOutputs = IntStream.range(0, loss.channels()).mapToObj(i -> copy(readout, i, loss.scale(i), traces)).toArray(double[][]::new);
    constants = Vectors.of(loss.channels(), output -> loss.offset(output) + loss.scale(output) * readout.get(network.one, output));
  }

  private double[] copy(DenseRows weights, int receiver, double scale, InputTraces traces) {
    double[] copied = new double[UNITS + inputs + 1];
    for (int unit = 0; unit < usedUnits; unit++) {
      copied[unit] = scale * weights.get(unit, receiver) * 1000 / RateNetwork.UNIT_HZ / groupSizes[unit];
    }
    double tonic = scale * weights.get(UNITS + inputs, receiver);
    for (int input = 0; input < inputs; input++) {
      double perHz = scale * weights.get(UNITS + input, receiver) / traces.sizeHz(input);
      copied[UNITS + input] = 1000 * perHz;
      tonic -= perHz * traces.meanHz(input);
    }
    copied[UNITS + inputs] = tonic * 1000 / Teacher.TONIC_HZ;
    return copied;
  }

  public int neurons() {
    return neurons;
  }

  /** The number of input neurons without the tonic one. */
  public int inputs() {
    return inputs;
  }

  public int outputs() {
    return constants.length;
  }

  /** The unit of the teacher that a neuron belongs to. */
  public int unit(int neuron) {
    return (int) ((long) neuron * usedUnits / neurons);
  }

  public double input(int neuron, int input) {
    return ofUnits[unit(neuron)][UNITS + input];
  }

  /** The weight from the neuron that always fires at {@link Teacher#TONIC_HZ}. */
  public double tonic(int neuron) {
    return input(neuron, inputs);
  }

  public double recurrent(int post, int pre) {
    return ofUnits[unit(post)][unit(pre)];
  }

  /** An output is its {@link #constant}, plus the sum of these weights times the spike traces. */
  public double readout(int output, int neuron) {
    return ofOutputs[output][unit(neuron)];
  }

  /** After {@link PoissonLoss#withExpected}, an output also reads the input neurons, and last the tonic one. */
  public double direct(int output, int input) {
    return ofOutputs[output][UNITS + input];
  }

  public double constant(int output) {
    return constants[output];
  }

  /** The loss of each batch, which is about 1 for constant outputs. */
  public double[] losses() {
    return losses.clone();
  }
}

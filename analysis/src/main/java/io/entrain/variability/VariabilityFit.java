package io.entrain.variability;

import io.entrain.experiment.Experiment;
import io.entrain.input.RicciardiTransfer;
import io.entrain.input.TrialCurrents;
import io.entrain.linalg.RealArray;
import io.entrain.linalg.Vectors;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Gives a network the trial currents that add the variability which its own spikes and synapses lack. A linear theory gives the first
 * estimate, and each pilot run corrects it. The rate of a cell is convex in its input, so the targets are lowered to keep the mean rates.
 */
public final class VariabilityFit {
  private static final int FACTORS = RecordedVariability.FACTORS;

  /** About the Fano factor of a cell of a fitted network with a constant input. */
  private static final double INTRINSIC_FANO = 0.9;

  /** Fluctuations are followed through this number of synapses. */
  private static final int MAX_PATH_LENGTH = 10;

  private static final double MAX_STRENGTH = 2;
  private static final double MAX_INPUT = 10;

  private final RecordedVariability recorded;
  private final RicciardiTransfer[] cells;
  private final SynapseTable synapses;
  private final double retained;
  private final double hzPerCount;

  /** The input with which each cell has its mean rate. */
  private final double[] inputs;

  /** The fraction of the variance of each factor that the currents provide, {@code [session][factor]}. */
  private final double[][] strengths;

  /** The variance of the counts of each neuron that the currents provide. */
  private final double[] variances;

  /**
   * Makes the first estimate.
   *
   * @param synapses the plastic synapses with their initial weights
   * @param retained the fraction of these weights that is left after training
   */
  public VariabilityFit(RecordedVariability recorded, RicciardiTransfer[] cells, SynapseTable synapses, double retained) {
    this.recorded = recorded;
    this.cells = cells;
    this.synapses = synapses;
    this.retained = retained;
    hzPerCount = 1000 / recorded.windowMs();
    inputs = ofNeurons(i -> cells[i].meanInput(Math.min(recorded.means()[i] * hzPerCount, cells[i].rate(MAX_INPUT))));
    double[] own = ofNeurons(i -> Math.max(0, recorded.variances()[i] - squares(recorded.loadings()[i])));
    strengths = missingStrengths(own);
    variances = ofNeurons(i -> squares(loadings(i)) + Math.max(0, own[i] - INTRINSIC_FANO * recorded.means()[i]));
  }

  /** Synapses spread the private variance of each neuron to others, which accounts for a part of each factor. */
  private double[][] missingStrengths(double[] privateVariances) {
    List<int[]> sessions = recorded.neuronsOfSessions();
    double[] slopes = ofNeurons(i -> new AveragedTransfer(cells[i], 0).slope(inputs[i]));
    double[][] missing = new double[sessions.size()][FACTORS];
    Parallel.forEach(FACTORS, factor -> {
      double[] readout = ofNeurons(i -> recorded.readout(i, factor));
      double[] total = sensitivities(readout, slopes);
      for (int session = 0; session < missing.length; session++) {
        int[] neurons = sessions.get(session);
        double spread =
            Arrays.stream(neurons).mapToDouble(i -> privateVariances[i] * (total[i] * total[i] - readout[i] * readout[i])).sum();
        missing[session][factor] = Math.clamp(1 - recorded.relativeToFactor(spread, neurons, factor), 0, 1);
      }
    });
    return missing;
  }

  /** By how much a further spike of each neuron changes a weighted sum of the counts, with the spikes that it causes. */
  private double[] sensitivities(double[] readout, double[] slopes) {
    double[] total = readout;
    for (int length = 0; length < MAX_PATH_LENGTH; length++) {
      double[] next = readout.clone();
      for (int target = 0; target < next.length; target++) {
        double gain = total[target] * slopes[target];
        forEachSource(target, (source, weight) -> next[source] += gain * weight);
      }
      total = next;
    }
    return total;
  }

  /** Corrects the estimate for the errors that a pilot run has had with it. A deficit is added, and an excess is divided out. */
  public void correct(VariabilityErrors errors) {
    DoubleUnaryOperator step = ratio -> (1 - ratio) / Math.max(1, ratio);
    for (int session = 0; session < strengths.length; session++) {
      for (int factor = 0; factor < FACTORS; factor++) {
        double corrected = strengths[session][factor] + step.applyAsDouble(errors.factors()[session][factor]);
        strengths[session][factor] = Math.clamp(corrected, 0, MAX_STRENGTH);
      }
    }
    Arrays.setAll(
        variances, i -> Math.max(squares(loadings(i)), variances[i] + recorded.variances()[i] * step.applyAsDouble(errors.fano()[i])));
  }

  /** The same network with trial currents, and with targets that make up for them. */
  public Experiment addTo(Experiment network) {
    List<AveragedTransfer> transfers =
        Parallel.map(cells.length, i -> AveragedTransfer.withVariance(cells[i], inputs[i], variances[i] * hzPerCount * hzPerCount));
    TrialCurrents currents = currents(transfers);
    double[] external = network.model().constants().synapses().externalInput();
    return network.withTasks(task -> task.with(currents).withTargets(compensated(task.targets(), transfers, external)));
  }

  /** A factor reaches a neuron through its synapses as well, so its own current is only the rest. */
  private TrialCurrents currents(List<AveragedTransfer> transfers) {
    TrialCurrents currents = new TrialCurrents(recorded.sessions(), new double[cells.length][FACTORS], new double[cells.length]);
    double[][] changesHz = new double[cells.length][FACTORS];
    Parallel.forEach(cells.length, i -> {
      double deviation = transfers.get(i).deviation();
      if (deviation > 0) {
        double slope = transfers.get(i).slope(inputs[i]);
        double[] wanted = loadings(i);
        double[] shared = currents.loadings()[i];
        Vectors.addScaled(shared, wanted, Math.min(hzPerCount / slope, deviation / Math.sqrt(squares(wanted))));
        Vectors.addScaled(changesHz[i], shared, slope);
        currents.privateDeviations()[i] = Math.sqrt(Math.max(0, deviation * deviation - squares(shared)));
      }
    });
    Parallel.forEach(
        cells.length, i -> forEachSource(i, (source, weight) -> Vectors.addScaled(currents.loadings()[i], changesHz[source], -weight)));
    return currents;
  }

  private static NeuronTable compensated(NeuronTable targets, List<AveragedTransfer> transfers, double[] external) {
    int rows = targets.rows().length;
    List<double[]> columns = Parallel.map(
        transfers.size(),
        i -> transfers.get(i).compensated(IntStream.range(0, rows).mapToDouble(row -> targets.get(row, i) + external[i]).toArray()));
    return new NeuronTable(targets.neurons(), IntStream.range(0, rows).mapToObj(row -> {
      double[] values = IntStream.range(0, columns.size()).mapToDouble(i -> columns.get(i)[row] - external[i]).toArray();
      return RealArray.copyOf(targets.rows()[row].precision(), values, values.length);
    }).toArray(RealArray[]::new));
  }

  /** The changes of the count of a neuron that the currents are to cause, for each factor. */
  private double[] loadings(int neuron) {
    double[] ofSession = strengths[recorded.sessions()[neuron]];
    return IntStream.range(0, FACTORS).mapToDouble(factor -> Math.sqrt(ofSession[factor]) * recorded.loadings()[neuron][factor]).toArray();
  }

  /** Receives a synapse, with its mean current for each Hz of its source. */
  @FunctionalInterface
  private interface SynapseVisitor {
    void visit(int source, double weight);
  }

  private void forEachSource(int target, SynapseVisitor visitor) {
    for (int synapse = synapses.begin(target); synapse < synapses.end(target); synapse++) {
      int source = synapses.partners()[synapse];
      if (source < cells.length && recorded.sessions()[source] == recorded.sessions()[target]) {
        visitor.visit(source, retained * synapses.weights().get(synapse) / 1000);
      }
    }
  }

  private double[] ofNeurons(IntToDoubleFunction value) {
    return IntStream.range(0, cells.length).mapToDouble(value).toArray();
  }

  private static double squares(double[] values) {
    return Vectors.dot(values, values);
  }
}

package io.entrain.fit.variability;

import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.input.TransferFunction;
import io.entrain.input.TrialCurrents;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.TaskTables;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/**
 * Gives a network the trial currents that add the variability which its own spikes and synapses lack. A linear theory gives the first
 * estimate, and each pilot run corrects it. The rate of a cell is convex in its input, so the targets are lowered to keep the mean rates.
 *
 * <p>A current has a standard deviation of at most 0.6. Pilot runs correct the strength of each factor, and the Fano factor of each neuron.
 */
public final class VariabilityFit {
  private static final int FACTORS = RecordedVariability.FACTORS;

  /** About the Fano factor of a cell of a fitted network with a constant input. */
  private static final double INTRINSIC_FANO = 0.9;

  /** Fluctuations are followed through this number of synapses. */
  private static final int MAX_PATH_LENGTH = 10;

  /** Cells cannot fire more regularly to make room for shared factors. These may raise a Fano factor by this fraction above its goal. */
  private static final double MAX_EXCESS = 0.1;

  private static final double MAX_STRENGTH = 2;
  private static final double MAX_INPUT = 10;

  private final RecordedVariability recorded;
  private final TransferFunction[] cells;
  /** The mean current of each synapse within a session, for each Hz of its source. Only those that are not 0 are stored. */
  private final SparseMatrix couplings;

  /** The standard deviation of a rate that gives its counts a standard deviation of 1, although a part of it averages out. */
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
   * @param cells the transfer functions of the recorded neurons, which hidden ones may follow
   * @param synapses the plastic synapses with their initial weights
   * @param retained the fraction of these weights that is left after training
   */
  public VariabilityFit(RecordedVariability recorded, TransferFunction[] cells, SynapseTable synapses, double retained) {
    this.recorded = recorded;
    this.cells = Arrays.copyOf(cells, recorded.neurons());
    couplings = couplings(synapses, retained, recorded.sessions());
    hzPerCount = 1000 / recorded.windowMs() / Math.sqrt(recorded.timeCourse().varianceInWindow(recorded.windowMs()));
    inputs = Vectors.of(
        recorded.neurons(),
        i -> cells[i].meanInput(Math.min(1000 * recorded.means()[i] / recorded.windowMs(), cells[i].rateAboveRest(MAX_INPUT))));
    double[] own = Vectors.of(recorded.neurons(), i -> Math.max(0, recorded.variances()[i] - squares(recorded.loadings()[i])));
    strengths = missingStrengths(own);
    variances = Vectors.of(recorded.neurons(), i -> squares(loadings(i)) + Math.max(0, own[i] - INTRINSIC_FANO * recorded.means()[i]));
  }

  private static SparseMatrix couplings(SynapseTable synapses, double retained, int[] sessions) {
    SparseMatrix couplings = new SparseMatrix(new int[sessions.length][], new double[sessions.length][]);
    int[] sources = synapses.partners();
    Parallel.forEach(sessions.length, target -> {
      int[] kept = IntStream.range(synapses.begin(target), synapses.end(target))
          .filter(i -> synapses.weights().get(i) != 0 && sources[i] < sessions.length && sessions[sources[i]] == sessions[target])
          .toArray();
      couplings.columns()[target] = Vectors.select(sources, kept);
      couplings.values()[target] = Arrays.stream(kept).mapToDouble(i -> retained * synapses.weights().get(i) / 1000).toArray();
    });
    return couplings;
  }

  /** Synapses spread the private variance of each neuron to others, which accounts for a part of each factor. */
  private double[][] missingStrengths(double[] privateVariances) {
    List<int[]> sessions = recorded.neuronsOfSessions();
    double[] slopes = Vectors.of(recorded.neurons(), i -> new AveragedTransfer(cells[i], 0).slope(inputs[i]));
    double[][] missing = new double[sessions.size()][FACTORS];
    Parallel.forEach(FACTORS, factor -> {
      double[] readout = Vectors.of(recorded.neurons(), i -> recorded.readout(i, factor));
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
        int[] sources = couplings.columns()[target];
        double[] weights = couplings.values()[target];
        for (int i = 0; i < sources.length; i++) {
          next[sources[i]] += gain * weights[i];
        }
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
    for (int i = 0; i < variances.length; i++) {
      double wanted = Math.max(0, variances[i] + recorded.variances()[i] * step.applyAsDouble(errors.fano()[i]));
      variances[i] = Math.clamp(squares(loadings(i)), wanted, wanted + MAX_EXCESS * recorded.variances()[i]);
    }
  }

  /** The same network with trial currents, and with targets that make up for them. Hidden neurons get none, and keep their targets. */
  public Experiment addTo(Experiment network) {
    List<AveragedTransfer> transfers =
        Parallel.map(cells.length, i -> AveragedTransfer.withVariance(cells[i], inputs[i], variances[i] * hzPerCount * hzPerCount));
    TrialCurrents currents = currents(transfers, network.model().neurons());
    double[] external = network.model().constants().synapses().externalInput();
    double[] tausMs = network.model().constants().synapses().tauPlasMs();
    List<List<double[]>> columns = Parallel.map(cells.length, i -> {
      double deviation = StrictMath.hypot(transfers.get(i).deviation(), shotNoise(i, tausMs[i]));
      return compensated(network.tasks(), i, new AveragedTransfer(cells[i], deviation), external[i]);
    });
    return new Experiment(network.config(), network.model(), Parallel.map(network.tasks().size(), task -> {
      TaskTables tables = network.tasks().get(task);
      return tables.with(currents).withTargets(withColumns(tables.targets(), columns.stream().map(own -> own.get(task)).toList()));
    }));
  }

  /** The standard deviation of the current that independent spikes cause through the couplings onto a neuron (Campbell's theorem). */
  private double shotNoise(int neuron, double tauMs) {
    double variance = 0;
    for (int i = 0; i < couplings.columns()[neuron].length; i++) {
      double weight = 1000 * couplings.values()[neuron][i];
      variance += weight * weight * recorded.means()[couplings.columns()[neuron][i]] / recorded.windowMs() / (2 * tauMs);
    }
    return Math.sqrt(variance);
  }

  /** A factor reaches a neuron through its synapses as well, so its own current is only the rest. */
  private TrialCurrents currents(List<AveragedTransfer> transfers, int allNeurons) {
    TrialCurrents currents = new TrialCurrents(
        Arrays.copyOf(recorded.sessions(), allNeurons), new double[allNeurons][FACTORS], new double[allNeurons], recorded.timeCourse());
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
    Parallel.forEach(cells.length, target -> {
      for (int i = 0; i < couplings.columns()[target].length; i++) {
        Vectors.addScaled(currents.loadings()[target], changesHz[couplings.columns()[target][i]], -couplings.values()[target][i]);
      }
    });
    return currents;
  }

  /** The targets of a neuron in each task. All tasks are converted together, because they need the same points of the transfer function. */
  private static List<double[]> compensated(List<TaskTables> tasks, int neuron, AveragedTransfer transfer, double external) {
    int rows = tasks.getFirst().targets().rows().length;
    double[] inputs = transfer.compensated(
        Vectors.of(tasks.size() * rows, i -> tasks.get(i / rows).targets().get(i % rows, neuron) + external));
    Arrays.setAll(inputs, i -> inputs[i] - external);
    return IntStream.range(0, tasks.size()).mapToObj(task -> Arrays.copyOfRange(inputs, task * rows, (task + 1) * rows)).toList();
  }

  /** Replaces the targets of the first neurons. */
  private static NeuronTable withColumns(NeuronTable targets, List<double[]> columns) {
    return targets.withValues((row, neuron) -> neuron < columns.size() ? columns.get(neuron)[row] : targets.get(row, neuron));
  }

  /** The changes of the count of a neuron that the currents are to cause, for each factor. */
  private double[] loadings(int neuron) {
    double[] ofSession = strengths[recorded.sessions()[neuron]];
    return Vectors.of(FACTORS, factor -> Math.sqrt(ofSession[factor]) * recorded.loadings()[neuron][factor]);
  }

  private static double squares(double[] values) {
    return Vectors.dot(values, values);
  }
}

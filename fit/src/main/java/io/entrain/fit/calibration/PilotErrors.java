package io.entrain.fit.calibration;

import io.entrain.attributes.Indices;
import io.entrain.comparison.MeanRates;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.rates.ResponseEstimate;
import io.entrain.fit.rates.StimulatedRates;
import io.entrain.fit.variability.VariabilityErrors;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.Stimulation;
import io.entrain.training.experiment.ExperimentFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;

/**
 * How the trials of a pilot run differ from the rates to be learned. Tasks with a stimulation count only in {@code excess}.
 *
 * @param excess by how much the rates of the network exceed those to be learned
 * @param missed the squared error of each neuron, as a fraction of the variance of the responses of all neurons. The differences
 *        between tasks count as responses here, and weak responses count as larger ones
 * @param scoreLoss the squared error of all neurons, as a fraction of the variance over time: about what it costs in the score
 * @param modelHz the mean rate of each neuron in the network
 * @param wantedHz its mean rate to be learned; 0 if it has no target
 * @param seconds the duration of the trials from which the mean rates come
 * @param variability the errors of the variability; empty if it is not fitted
 */
public record PilotErrors(
    RateTable excess, double[] missed, double scoreLoss, double[] modelHz, double[] wantedHz, double seconds,
    Optional<VariabilityErrors> variability) {
  /** Responses below this fraction of the mean rate are too small to judge couplings by. */
  private static final double MIN_MODULATION = 0.2;

  /** The bias depends on the rate, so it is pooled in groups of at least this many neurons with similar rates. */
  private static final int GROUP_SIZE = 40;

  /** A bias is shrunk by at most this number of standard errors, because a few neurons have far larger ones than their group. */
  private static final double MAX_SHRINKAGE = 2;

  /** The errors of a network without trial currents. */
  public PilotErrors(RateTable excess, double[] missed, double scoreLoss, double[] modelHz, double[] wantedHz, double seconds) {
    this(excess, missed, scoreLoss, modelHz, wantedHz, seconds, Optional.empty());
  }

  PilotErrors with(VariabilityErrors errors) {
    return new PilotErrors(excess, missed, scoreLoss, modelHz, wantedHz, seconds, Optional.of(errors));
  }

  /**
   * Measures the errors.
   *
   * @param targets the rates to be learned; 0 stands for a missing target
   * @param stimulations those of the last tasks
   * @param afterMs time of the rates to be learned after the centres of their rows
   */
  static PilotErrors of(SpikeTrains spikes, RateTable targets, List<Stimulation> stimulations, double binMs, double afterMs) {
    RateTable control = targets.firstConditions(targets.conditions() - stimulations.size());
    SpikeTrains controlTrials = spikes.firstTasks(control.conditions());
    RateTable controlExcess = ResponseEstimate.excess(controlTrials, control, binMs, afterMs);
    List<RateTable> excess = new ArrayList<>(List.of(controlExcess));
    for (Stimulation stimulation : stimulations) {
      RateTable before = controlExcess.condition(stimulation.undisturbed());
      RateTable fromOnset = StimulatedRates.excess(spikes, stimulation, targets.condition(stimulation.task()), binMs);
      int onset = stimulation.firstRow(binMs, targets.bins());
      excess.add(before.withValues((_, bin, neuron) -> (bin < onset ? before : fromOnset).hz(0, bin, neuron)));
    }
    double[] modelHz = new double[targets.neurons()];
    double[] wantedHz = new double[targets.neurons()];
    for (int neuron = 0; neuron < targets.neurons(); neuron++) {
      double[] wanted = control.timeCourse(neuron);
      double[] error = controlExcess.timeCourse(neuron);
      double[] simulated = Vectors.of(wanted.length, sample -> wanted[sample] > 0 ? wanted[sample] + error[sample] : 0);
      wantedHz[neuron] = Vectors.mean(wanted);
      modelHz[neuron] = Vectors.mean(simulated);
    }
    BinnedTargets binned = new BinnedTargets(control, binMs, afterMs);
    double[] squaredErrors = binned.squaredErrors(controlTrials);
    double[] missed = Vectors.divided(squaredErrors, binned.totalVariance(MIN_MODULATION));
    double scoreLoss = Vectors.sum(squaredErrors) / binned.varianceOverTime();
    double seconds = controlTrials.trials().size() * spikes.periodMs() / 1000;
    return new PilotErrors(RateTable.concatenate(excess), missed, scoreLoss, modelHz, wantedHz, seconds);
  }

  /** Stores the errors of a network with these parameters. */
  public void write(Path file, String parametersDigest) {
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current(parametersDigest));
    variability.ifPresent(errors -> errors.addTo(writer));
    writer.array("excess_hz", excess.stored().toArray(float[][]::new)).doubles("missed", missed)
        .doubles("model_hz", modelHz).doubles("wanted_hz", wantedHz).attribute("/", "seconds", seconds)
        .attribute("/", "score_loss", scoreLoss).write(file);
  }

  /** Inverse of {@link #write}. */
  public static PilotErrors read(Path path, String parametersDigest) {
    try (Hdf5File file = ExperimentFiles.open(path, parametersDigest)) {
      double[] missed = file.doubles("missed");
      RateTable excess = RateTable.ofStored(List.of(file.array(float[][].class, "excess_hz", file.shape("excess_hz"))), missed.length);
      return new PilotErrors(
          excess, missed, file.number("/", "score_loss"), file.doubles("model_hz"), file.doubles("wanted_hz"), file.number("/", "seconds"),
          VariabilityErrors.read(file));
    }
  }

  /** The fraction of the variance of the responses that the network misses. */
  public double unexplained() {
    return Vectors.sum(missed);
  }

  /** A new set of the neurons whose mean rate is far off. */
  BitSet farOff() {
    BitSet neurons = new BitSet();
    new MeanRates(modelHz, wantedHz).farOff().forEach(neurons::set);
    return neurons;
  }

  /** The fraction by which a neuron has fired too much in the pilot run. */
  double measuredBias(int neuron) {
    return wantedHz[neuron] > 0 ? modelHz[neuron] / wantedHz[neuron] - 1 : 0;
  }

  /**
   * The fraction by which each neuron fires too much. Its measured bias is shrunk towards that of its group, as far as Poisson noise
   * explains the differences within the group (empirical Bayes).
   */
  double[] biases() {
    int[] byRate = Indices.sortedBy(Indices.where(wantedHz.length, i -> wantedHz[i] > 0), i -> wantedHz[i]);
    long groups = Math.max(1, byRate.length / GROUP_SIZE);
    double[] biases = new double[wantedHz.length];
    for (long group = 0; group < groups; group++) {
      shrink(Arrays.copyOfRange(byRate, (int) (group * byRate.length / groups), (int) ((group + 1) * byRate.length / groups)), biases);
    }
    return biases;
  }

  private void shrink(int[] group, double[] biases) {
    double totalHz = Vectors.sum(Vectors.select(wantedHz, group));
    double groupBias = Vectors.sum(Vectors.select(modelHz, group)) / totalHz - 1;
    DoubleSummaryStatistics weightedSquares = new DoubleSummaryStatistics();
    for (int neuron : group) {
      double deviation = measuredBias(neuron) - groupBias;
      weightedSquares.accept(wantedHz[neuron] * deviation * deviation);
    }
    double priorVariance = Math.max(0, weightedSquares.getSum() - (group.length - 1) / seconds) / totalHz;
    for (int neuron : group) {
      double measured = measuredBias(neuron);
      double noiseVariance = 1 / (wantedHz[neuron] * seconds);
      double shift = (groupBias - measured) * noiseVariance / (noiseVariance + priorVariance);
      double maxShift = MAX_SHRINKAGE * Math.sqrt(noiseVariance * Math.max(1, 1 + measured));
      biases[neuron] = measured + Math.clamp(shift, -maxShift, maxShift);
    }
  }
}

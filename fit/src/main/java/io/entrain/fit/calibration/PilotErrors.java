package io.entrain.fit.calibration;

import io.entrain.comparison.MeanRates;
import io.entrain.comparison.SpikeTrains;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.fit.rates.ResponseEstimate;
import io.entrain.fit.rates.StimulatedRates;
import io.entrain.fit.variability.VariabilityErrors;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recording.Stimulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * How the trials of a pilot run differ from the rates to be learned. Tasks with a stimulation count only in {@code excessHz}.
 *
 * @param excessHz by how much the rates of the network exceed those to be learned, for each task, {@code [row * neurons + neuron]}
 * @param missed the squared error of each neuron, as a fraction of the variance of the responses of all neurons. The differences
 *        between tasks count as responses here, and weak responses count as larger ones
 * @param scoreLoss the squared error of all neurons, as a fraction of the variance over time: about what it costs in the score
 * @param modelHz the mean rate of each neuron in the network
 * @param wantedHz its mean rate to be learned; 0 if it has no target
 * @param seconds the duration of the trials from which the mean rates come
 * @param variability the errors of the variability; empty if it is not fitted
 */
public record PilotErrors(
    List<float[]> excessHz, double[] missed, double scoreLoss, double[] modelHz, double[] wantedHz, double seconds,
    Optional<VariabilityErrors> variability) {
  /** Responses below this fraction of the mean rate are too small to judge couplings by. */
  private static final double MIN_MODULATION = 0.2;

  /** The bias depends on the rate, so it is pooled in groups of at least this many neurons with similar rates. */
  private static final int GROUP_SIZE = 40;

  /** A bias is shrunk by at most this number of standard errors, because a few neurons have far larger ones than their group. */
  private static final double MAX_SHRINKAGE = 2;

  /** The errors of a network without trial currents. */
  public PilotErrors(List<float[]> excessHz, double[] missed, double scoreLoss, double[] modelHz, double[] wantedHz, double seconds) {
    this(excessHz, missed, scoreLoss, modelHz, wantedHz, seconds, Optional.empty());
  }

  PilotErrors with(VariabilityErrors errors) {
    return new PilotErrors(excessHz, missed, scoreLoss, modelHz, wantedHz, seconds, Optional.of(errors));
  }

  /**
   * Measures the errors.
   *
   * @param targetHz the rates to be learned, for each task; 0 stands for a missing target
   * @param stimulations those of the last tasks
   * @param afterMs time of the rates to be learned after the centres of their rows
   */
  static PilotErrors of(SpikeTrains spikes, List<float[]> targetHz, List<Stimulation> stimulations, double rowMs, double afterMs) {
    int neurons = spikes.neurons();
    int undisturbed = targetHz.size() - stimulations.size();
    List<float[]> responsesHz = targetHz.subList(0, undisturbed);
    SpikeTrains trials = spikes.select(trial -> trial.task() < undisturbed);
    List<float[]> excessHz = new ArrayList<>(ResponseEstimate.excess(trials, responsesHz, rowMs, afterMs));
    for (Stimulation each : stimulations) {
      float[] own = StimulatedRates.excessHz(spikes, each, targetHz.get(each.task()), rowMs);
      System.arraycopy(excessHz.get(each.undisturbed()), 0, own, 0, neurons * each.firstRow(rowMs, own.length / neurons));
      excessHz.add(own);
    }
    double[] modelHz = new double[neurons];
    double[] wantedHz = new double[neurons];
    for (int neuron = 0; neuron < neurons; neuron++) {
      double[] wanted = ofNeuron(responsesHz, neuron, neurons);
      double[] excess = ofNeuron(excessHz.subList(0, undisturbed), neuron, neurons);
      wantedHz[neuron] = Arrays.stream(wanted).sum() / wanted.length;
      modelHz[neuron] = IntStream.range(0, wanted.length).mapToDouble(i -> wanted[i] > 0 ? wanted[i] + excess[i] : 0).sum() / wanted.length;
    }
    BinnedTargets targets = new BinnedTargets(responsesHz, neurons, rowMs, afterMs);
    double[] squares = targets.squaredErrors(trials);
    double variance = targets.totalVariance(MIN_MODULATION);
    return new PilotErrors(
        excessHz, Arrays.stream(squares).map(error -> error / variance).toArray(),
        Arrays.stream(squares).sum() / targets.varianceOverTime(),
        modelHz, wantedHz, trials.trials().size() * spikes.periodMs() / 1000);
  }

  /** Stores the errors of a network with these parameters. */
  public void write(Path file, String parametersDigest) {
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current(parametersDigest));
    variability.ifPresent(errors -> errors.addTo(writer));
    writer.array("excess_hz", excessHz.toArray(float[][]::new)).doubles("missed", missed)
        .doubles("model_hz", modelHz).doubles("wanted_hz", wantedHz).attribute("/", "seconds", seconds)
        .attribute("/", "score_loss", scoreLoss).write(file);
  }

  /** Inverse of {@link #write}. */
  public static PilotErrors read(Path path, String parametersDigest) {
    try (Hdf5File file = ExperimentFiles.open(path, parametersDigest)) {
      return new PilotErrors(
          List.of(file.array(float[][].class, "excess_hz", file.shape("excess_hz"))), file.doubles("missed"),
          file.number("/", "score_loss"), file.doubles("model_hz"), file.doubles("wanted_hz"), file.number("/", "seconds"),
          VariabilityErrors.read(file));
    }
  }

  /** The fraction of the variance of the responses that the network misses. */
  public double unexplained() {
    return Arrays.stream(missed).sum();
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
    int[] byRate = IntStream.range(0, wantedHz.length).filter(i -> wantedHz[i] > 0).boxed()
        .sorted(Comparator.comparingDouble(i -> wantedHz[i])).mapToInt(Integer::intValue).toArray();
    long groups = Math.max(1, byRate.length / GROUP_SIZE);
    double[] biases = new double[wantedHz.length];
    for (long group = 0; group < groups; group++) {
      shrink(Arrays.copyOfRange(byRate, (int) (group * byRate.length / groups), (int) ((group + 1) * byRate.length / groups)), biases);
    }
    return biases;
  }

  private void shrink(int[] group, double[] biases) {
    double wanted = Arrays.stream(group).mapToDouble(i -> wantedHz[i]).sum();
    double mean = Arrays.stream(group).mapToDouble(i -> modelHz[i]).sum() / wanted - 1;
    double squares = Arrays.stream(group).mapToDouble(i -> wantedHz[i] * (measuredBias(i) - mean) * (measuredBias(i) - mean)).sum();
    double variance = Math.max(0, squares - (group.length - 1) / seconds) / wanted;
    for (int neuron : group) {
      double noise = 1 / (wantedHz[neuron] * seconds);
      double limit = MAX_SHRINKAGE * Math.sqrt(noise * Math.max(1, 1 + measuredBias(neuron)));
      biases[neuron] = measuredBias(neuron) + Math.clamp((mean - measuredBias(neuron)) * noise / (noise + variance), -limit, limit);
    }
  }

  private static double[] ofNeuron(List<float[]> tables, int neuron, int neurons) {
    return tables.stream()
        .flatMapToDouble(table -> IntStream.range(0, table.length / neurons).mapToDouble(row -> table[row * neurons + neuron]))
        .toArray();
  }
}

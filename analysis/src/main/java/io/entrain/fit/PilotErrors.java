package io.entrain.fit;

import io.entrain.comparison.MeanRates;
import io.entrain.comparison.SpikeTrains;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.linalg.Vectors;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How the trials of a pilot run differ from the rates to be learned. Tasks with a stimulation count only in {@code excessHz}.
 *
 * @param excessHz by how much the rates of the network exceed those to be learned, for each task, {@code [row * neurons + neuron]}
 * @param missed the squared error of each neuron, as a fraction of the variance of the responses of all neurons
 * @param modelHz the mean rate of each neuron in the network
 * @param wantedHz its mean rate to be learned; 0 if it has no target
 * @param seconds the duration of the trials from which the mean rates come
 */
public record PilotErrors(List<float[]> excessHz, double[] missed, double[] modelHz, double[] wantedHz, double seconds) {
  /** Responses below this fraction of the mean rate are too small to judge a network by. */
  private static final double MIN_MODULATION = 0.2;

  /** The bias of the population counts as much as this many spikes of a neuron. Biases differ by about a tenth between neurons. */
  private static final double PRIOR_SPIKES = 100;

  /**
   * Measures the errors.
   *
   * @param targetHz the rates to be learned, for each task; 0 stands for a missing target
   * @param undisturbed the number of tasks, the first ones, without a stimulation
   * @param afterMs time of the rates to be learned after the centres of their rows
   */
  static PilotErrors of(SpikeTrains spikes, List<float[]> targetHz, int undisturbed, double rowMs, double afterMs) {
    int neurons = spikes.neurons();
    List<float[]> excessHz = ResponseEstimate.excess(spikes, targetHz, rowMs, afterMs);
    List<float[]> responsesHz = targetHz.subList(0, undisturbed);
    SpikeTrains trials = spikes.select(trial -> trial.task() < undisturbed);
    double[] modelHz = new double[neurons];
    double[] wantedHz = new double[neurons];
    for (int neuron = 0; neuron < neurons; neuron++) {
      double[] wanted = ofNeuron(responsesHz, neuron, neurons);
      double[] excess = ofNeuron(excessHz.subList(0, undisturbed), neuron, neurons);
      wantedHz[neuron] = Arrays.stream(wanted).sum() / wanted.length;
      modelHz[neuron] = IntStream.range(0, wanted.length).mapToDouble(i -> wanted[i] > 0 ? wanted[i] + excess[i] : 0).sum() / wanted.length;
    }
    return new PilotErrors(
        excessHz, missed(trials, responsesHz, rowMs), modelHz, wantedHz, trials.trials().size() * spikes.periodMs() / 1000);
  }

  /** Stores the errors of a network with these parameters. */
  public void write(Path file, String parametersDigest) {
    new Hdf5Writer(FileHeader.current(parametersDigest)).array("excess_hz", excessHz.toArray(float[][]::new)).doubles("missed", missed)
        .doubles("model_hz", modelHz).doubles("wanted_hz", wantedHz).attribute("/", "seconds", seconds).write(file);
  }

  /** Inverse of {@link #write}. */
  public static PilotErrors read(Path path, String parametersDigest) {
    try (Hdf5File file = ExperimentFiles.open(path, parametersDigest)) {
      return new PilotErrors(
          List.of(file.array(float[][].class, "excess_hz", file.shape("excess_hz"))), file.doubles("missed"), file.doubles("model_hz"),
          file.doubles("wanted_hz"), file.number("/", "seconds"));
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

  /**
   * The fraction by which each neuron fires too much. The fewer spikes a neuron has, the more its own bias is shrunk towards that of the
   * population.
   */
  double[] biases() {
    double wanted = Arrays.stream(wantedHz).sum();
    double ofPopulation = wanted > 0 ? Arrays.stream(modelHz).sum() / wanted - 1 : 0;
    return IntStream.range(0, modelHz.length)
        .mapToDouble(i -> ((modelHz[i] - wantedHz[i]) * seconds + PRIOR_SPIKES * ofPopulation) / (wantedHz[i] * seconds + PRIOR_SPIKES))
        .toArray();
  }

  /** The noise of the trials cancels in the product of the errors of two halves of them. */
  private static double[] missed(SpikeTrains spikes, List<float[]> targetHz, double rowMs) {
    int neurons = spikes.neurons();
    List<SpikeTrains.Trial> byTask = spikes.trials().stream().sorted(Comparator.comparingInt(SpikeTrains.Trial::task)).toList();
    List<List<float[]>> errorsHz = IntStream.range(0, 2).mapToObj(half -> {
      List<SpikeTrains.Trial> trials = IntStream.range(0, byTask.size()).filter(i -> i % 2 == half).mapToObj(byTask::get).toList();
      return ResponseEstimate.ofChanges(new SpikeTrains(neurons, spikes.periodMs(), trials), targetHz, rowMs).changes(0);
    }).toList();
    double variance = IntStream.range(0, neurons).mapToDouble(neuron -> variance(ofNeuron(targetHz, neuron, neurons))).sum();
    return IntStream.range(0, neurons)
        .mapToDouble(i -> Vectors.dot(ofNeuron(errorsHz.getFirst(), i, neurons), ofNeuron(errorsHz.getLast(), i, neurons)) / variance)
        .toArray();
  }

  private static double variance(double[] ratesHz) {
    double mean = Arrays.stream(ratesHz).average().orElse(0);
    return Arrays.stream(ratesHz).map(rate -> (rate - mean) * (rate - mean) + MIN_MODULATION * MIN_MODULATION * mean * mean).sum();
  }

  private static double[] ofNeuron(List<float[]> tables, int neuron, int neurons) {
    return tables.stream()
        .flatMapToDouble(table -> IntStream.range(0, table.length / neurons).mapToDouble(row -> table[row * neurons + neuron]))
        .toArray();
  }
}

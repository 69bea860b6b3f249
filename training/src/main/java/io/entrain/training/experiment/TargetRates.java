package io.entrain.training.experiment;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.LifConfig;
import io.entrain.input.TransferFunction;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.recordings.RecordedTrials;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The target rates of selected neurons.
 *
 * @param hz rates in Hz, [task][row][selected neuron]; NaN for neurons without a target, and if the rates were not recorded and the
 *     cells are not leaky integrate-and-fire neurons, for which there is no formula
 * @param recorded whether the rates were recorded; if not, they are computed from the target currents with Ricciardi's formula
 * @param trials what is known of the recorded trials
 */
public record TargetRates(float[][][] hz, boolean recorded, Optional<RecordedTrials> trials) {
  /** {@code slices}: complete experiments for ranges of neurons that are together the whole network; read only if they are needed. */
  public static TargetRates of(Path directory, Experiment experiment, Stream<Experiment> slices, int[] neurons) {
    ExperimentConfig config = experiment.config();
    ExperimentFiles files = new ExperimentFiles(directory, config);
    int rows = config.time().targetRows();
    List<NeuronTable> rates = files.readRates();
    if (!rates.isEmpty()) {
      float[][][] hz = new float[rates.size()][rows][neurons.length];
      for (int task = 0; task < rates.size(); task++) {
        for (int row = 0; row < rows; row++) {
          for (int i = 0; i < neurons.length; i++) {
            hz[task][row][i] = (float) rates.get(task).get(row, neurons[i]);
          }
        }
      }
      return new TargetRates(hz, true, files.recordedTrials());
    }
    float[][][] hz = new float[experiment.tasks().size()][rows][neurons.length];
    if (neurons.length > 0) { // the transfer functions need a pass over all static synapses
      slices.forEach(slice -> predict(slice, files, neurons, hz));
    }
    return new TargetRates(hz, false, Optional.empty());
  }

  /** Sets the rates of those of the neurons for which the experiment was read. */
  private static void predict(Experiment experiment, ExperimentFiles files, int[] neurons, float[][][] hz) {
    IntFunction<TransferFunction> transfers = transfers(experiment, files);
    boolean hasFormula = experiment.config().dynamics().cell() instanceof LifConfig;
    double[] external = experiment.model().constants().synapses().externalInput();
    for (int i = 0; i < neurons.length; i++) {
      int neuron = neurons[i];
      if (!experiment.model().plasticSynapses().rows().contains(neuron)) {
        continue;
      }
      TransferFunction transfer = transfers.apply(neuron);
      for (int task = 0; task < hz.length; task++) {
        NeuronTable targets = experiment.tasks().get(task).targets();
        for (int row = 0; row < targets.rows().length; row++) {
          double mean = targets.get(row, neuron) + external[neuron];
          hz[task][row][i] = hasFormula && experiment.isTrained(neuron) ? (float) transfer.rate(mean) : Float.NaN;
        }
      }
    }
  }

  /** The transfer function of each neuron. Its noise comes from the static synapses, if there are any. */
  private static IntFunction<TransferFunction> transfers(Experiment experiment, ExperimentFiles files) {
    ExperimentConfig config = experiment.config();
    SynapseTable synapses = experiment.model().staticSynapses();
    if (synapses != null && config.dynamics().synapses().k() > 0) {
      return new SynapticNoise(config, synapses, Arrays.stream(files.readInitial().spikeCounts()).asDoubleStream().toArray())::transfer;
    }
    TransferFunction[] transfers = TransferFunctions.formula(config, ConstantsFactory.noiseStrength(config));
    return neuron -> transfers[neuron];
  }
}

package io.entrain.experiment;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.LifConfig;
import io.entrain.input.RicciardiTransfer;
import io.entrain.metrics.RecordedTrials;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The target rates of selected neurons.
 *
 * @param hz rates in Hz, [task][row][selected neuron]; NaN for neurons without a target, and if the rates were not recorded and the
 *     cells are not leaky integrate-and-fire neurons, for which there is no formula
 * @param recorded whether the rates were recorded; if not, they are computed from the target currents with Ricciardi's formula
 * @param trials what is known of the recorded trials
 */
public record TargetRates(float[][][] hz, boolean recorded, Optional<RecordedTrials> trials) {
  public static TargetRates of(Path directory, Experiment experiment, int[] neurons) {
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
    return new TargetRates(predict(experiment, files, neurons), false, Optional.empty());
  }

  private static float[][][] predict(Experiment experiment, ExperimentFiles files, int[] neurons) {
    ExperimentConfig config = experiment.config();
    float[][][] hz = new float[experiment.tasks().size()][config.time().targetRows()][neurons.length];
    if (neurons.length == 0) { // the transfer functions need a pass over all static synapses
      return hz;
    }
    RicciardiTransfer[] transfers = Arrays.stream(neurons).mapToObj(transfers(experiment, files)).toArray(RicciardiTransfer[]::new);
    boolean hasFormula = config.dynamics().cell() instanceof LifConfig;
    double[] external = experiment.model().constants().synapses().externalInput();
    for (int task = 0; task < hz.length; task++) {
      NeuronTable targets = experiment.tasks().get(task).targets();
      for (int row = 0; row < targets.rows().length; row++) {
        for (int i = 0; i < neurons.length; i++) {
          int neuron = neurons[i];
          double mean = targets.get(row, neuron) + external[neuron];
          hz[task][row][i] = hasFormula && experiment.isTrained(neuron) ? (float) transfers[i].rate(mean) : Float.NaN;
        }
      }
    }
    return hz;
  }

  /** The transfer function of each neuron. Its noise comes from the static synapses, if there are any. */
  private static IntFunction<RicciardiTransfer> transfers(Experiment experiment, ExperimentFiles files) {
    ExperimentConfig config = experiment.config();
    SynapseTable synapses = experiment.model().staticSynapses();
    if (synapses != null && config.dynamics().synapses().k() > 0) {
      return new SynapticNoise(config, synapses, files.readInitial().spikeCounts())::transfer;
    }
    RicciardiTransfer[] transfers = TargetPlan.transfers(config, ConstantsFactory.noiseStrength(config));
    return neuron -> transfers[neuron];
  }
}

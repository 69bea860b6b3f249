package io.entrain.comparison;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.NeuronRole;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.Probes;
import io.entrain.input.EventPulses;
import io.entrain.training.PilotRun;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.ChoosableNeurons;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.SynapseCut;
import io.entrain.training.metrics.InputBalance;
import io.entrain.training.metrics.RecordedUnits;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Simulates a network without the outputs of some of its neurons. Each neuron receives the mean of the current that it has lost.
 *
 * @param ratesPerMs the mean rate of each neuron in the intact network
 * @param trials the number of trials of each condition
 */
public record AblatedTrials(TestedNetwork intact, AttributeTable neurons, double[] ratesPerMs, int trials, ProgressListener progress) {
  private static final String STREAM = "ablation";

  public SpikeTrains withoutRecurrence() {
    return without("from.neuron >= 0", neurons.rows());
  }

  public SpikeTrains withoutRecordedOutputs() {
    return without(
        "from.%s != '%s'".formatted(NeuronRole.COLUMN, NeuronRole.HIDDEN), RecordedUnits.of(intact.experiment().config()).count());
  }

  /** {@code sources}: the number of neurons, the first ones, whose outputs the condition selects. */
  private SpikeTrains without(String condition, int sources) {
    Experiment experiment = intact.experiment();
    ExperimentConfig config = experiment.config();
    int inputs = config.population().feedForward();
    InputBalance cut = intact.balancesAt(List.of(Arrays.copyOf(Arrays.copyOf(ratesPerMs, sources), neurons.rows() + inputs))).getFirst();
    double[] lost = IntStream.range(0, neurons.rows()).mapToDouble(i -> cut.excitation()[i] + cut.inhibition()[i])
        .map(current -> Double.isNaN(current) ? 0 : current).toArray();
    NeuronPerturbation drive = null;
    double[] tonicWeights = {};
    if (EventPulses.areInputsOf(config)) {
      // Such a network has no time to settle, so the current must rise as slowly as the one that it replaces.
      double tonicPerMs = experiment.tasks().getFirst().feedForwardRates().get(0, inputs - 1) / 1000;
      tonicWeights = Arrays.stream(lost).map(current -> current / tonicPerMs).toArray();
    } else {
      drive = new NeuronPerturbation(1, config.time().steps(), lost, new BitSet());
    }
    int conditions = experiment.undisturbed().tasks().size();
    TestedNetwork ablated = intact.without(new SynapseCut(condition, new ChoosableNeurons(neurons, config.population()), tonicWeights));
    TrialBatch batch = TrialBatch.of(STREAM, true, trials, experiment.tasks().size()).ofFirstTasks(conditions)
        .with(new TrialBatch.Setting(drive, List.of(), Probes.SPIKES));
    return SpikeTrains.of(PilotRun.simulate(ablated, batch, "trials with cut synapses", progress), config);
  }
}

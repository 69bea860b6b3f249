package io.entrain.fit.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.ExpectedTraces;
import io.entrain.fit.data.RateTable;
import io.entrain.network.SynapseTable;
import io.entrain.training.SmallExperiment;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.experiment.TaskTables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegressionStartTest {
  private static final int NEURONS = 100;

  /** The neurons fire at a constant rate, so that each one receives this rate times the sum of its recurrent weights. */
  @Test
  void shouldAddTheCurrentThatRecurrentSynapsesLeave(@TempDir Path directory) throws IOException {
    new SmallExperiment(directory, """
        K = 0, sig = 0.65, tau_plas = 10 ms, wpee = 3, wpie = 3, wpei = -1, wpii = -1, LX = 30, lead_in = "stim_off"
        feedforward_rates { plugin = io.entrain.input.EventResponses, args { events = go, go = 0 ms, responses = tiled, tonic = 4 } }
        feedforward_rates.args { task_coding = one_hot, narrowest = 10 ms, widest = 20 ms, peak = 400 Hz, base = 0 Hz }
        """).init();
    Experiment draft = Experiment.read(ExperimentDirectory.open(directory));
    TimeConfig time = draft.config().time();
    RateTable rates = RateTable.of(1, time.targetRows(), NEURONS, (_, _, _) -> 20);

    SynapseTable synapses = new RegressionStart(draft, rates, 10).addTo(draft, 1).model().plasticSynapses();

    TaskTables task = draft.tasks().getFirst();
    RandomTrialInputs trial = new RandomTrialInputs(draft.config(), draft.model().constants(), "test", 0, task);
    ExpectedTraces expected = new ExpectedTraces(draft.model());
    expected.begin();
    int[] sources = synapses.partners();
    for (int step = time.nextUpdate(0); step <= time.steps(); step = time.nextUpdate(step)) {
      double[] traces = expected.advanceTo(step, trial);
      for (int neuron = 0; neuron < NEURONS; neuron++) {
        double current = IntStream.range(synapses.begin(neuron), synapses.end(neuron))
            .mapToDouble(i -> synapses.weights().get(i) * (sources[i] < NEURONS ? 0.02 : traces[sources[i] - NEURONS])).sum();
        assertThat(current).isCloseTo(task.targets().get(time.targetRow(step), neuron), within(0.03));
      }
    }
  }
}

package io.entrain.fit.calibration;

import io.entrain.fit.data.RateTable;
import io.entrain.linalg.Vectors;
import io.entrain.network.SynapseTable;
import io.entrain.parallel.Parallel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Corrects the weights from stimulated neurons, so that all others fire at their recorded rates during each learned stimulation. This
 * comes after the limits on the couplings and after their fallback, because an experiment outranks correlations. Of all corrections with
 * this effect, it is the one that adds the least shot noise to undisturbed trials.
 *
 * <pre>w_ij += sum_s c_is p_sj</pre>
 *
 * <p>p_s is the pattern of stimulation s, and {@link StimulatedNeuron} fits the coefficients c_i of neuron i.
 */
final class StimulationWeights {
  /** Added to mean rates, so that nearly silent neurons get no large weights, 1/ms. */
  private static final double MIN_RATE = 0.002;

  /** The fraction of the error of a pilot run that is corrected. Couplings amplify the correction. */
  private static final double STEP_SIZE = 0.8;

  /** Pilot runs lower a rate to this fraction at most. Suppressing the last spikes would take weights that disturb all other trials. */
  private static final double MIN_FRACTION = 0.4;

  private final Draft draft;
  private final int neurons;
  private final RecurrentCurrents recurrent;
  private final List<LearnedStimulation> stimulations;
  /** The weight that a coefficient of 1 adds to a synapse, {@code [stimulation][presynaptic neuron]}. */
  private final double[][] patterns;
  /** For each neuron, the indices of the stimulations that were applied to others of its session. */
  private final List<List<Integer>> observed = new ArrayList<>();

  StimulationWeights(Draft draft, List<LearnedStimulation> stimulations) {
    this.draft = draft;
    this.stimulations = stimulations;
    neurons = draft.rates().neurons();
    recurrent = new RecurrentCurrents(draft.network().model(), draft.rates(), draft.afterMs());
    patterns = new double[stimulations.size()][];
    for (int neuron = 0; neuron < neurons; neuron++) {
      observed.add(new ArrayList<>());
    }
    for (int index = 0; index < patterns.length; index++) {
      patterns[index] = pattern(stimulations.get(index));
      for (int[] area : stimulations.get(index).areas()) {
        for (int neuron : area) {
          observed.get(neuron).add(index);
        }
      }
    }
  }

  /** Each weight is proportional to the change of its spike trace, divided by the variance of this trace (a matched filter). */
  private double[] pattern(LearnedStimulation stimulation) {
    double[] weights = new double[neurons];
    double shotNoise = 0;
    for (int source : stimulation.sources().stream().toArray()) {
      double[][] trace = recurrent.trace(source);
      double rate = stimulation.mean(sample -> trace[sample.undisturbed()][sample.row()]) + MIN_RATE;
      double variance = rate / (2 * draft.network().model().constants().synapses().tauPlasMs()[source]);
      weights[source] = stimulation.mean(sample -> change(trace, sample)) / variance;
      shotNoise += weights[source] * weights[source] * variance;
    }
    double scale = shotNoise > 0 ? 1 / Math.sqrt(shotNoise) : 0;
    Arrays.setAll(weights, source -> scale * weights[source]);
    return weights;
  }

  /** The difference between the stimulated condition and its control. {@code values}: by condition and bin. */
  private static double change(double[][] values, LearnedStimulation.Sample sample) {
    return values[sample.task()][sample.row()] - values[sample.undisturbed()][sample.row()];
  }

  /** Corrects the weights. {@code pilots}: the errors of the pilot runs with frozen weights so far. */
  SynapseTable addTo(SynapseTable plastic, List<PilotErrors> pilots) {
    List<StimulatedNeuron> models = Parallel.map(neurons, neuron -> model(neuron, plastic));
    List<double[]> goalsHz = Parallel.map(stimulations.size(), index -> goalsHz(index, models, pilots));
    double[] weights = plastic.copyOfWeights();
    for (int neuron = 0; neuron < neurons; neuron++) {
      List<Integer> indices = observed.get(neuron);
      if (indices.isEmpty()) {
        continue;
      }
      double[] roots = new double[indices.size()];
      for (int i = 0; i < roots.length; i++) {
        roots[i] = Math.sqrt(goalsHz.get(indices.get(i))[neuron]);
      }
      double[] coefficients = models.get(neuron).fit(roots);
      double[] ofSource = new double[coefficients.length];
      for (int synapse = plastic.begin(neuron); synapse < plastic.end(neuron); synapse++) {
        int source = plastic.partners()[synapse];
        if (source < neurons) {
          Arrays.setAll(ofSource, i -> patterns[indices.get(i)][source]);
          weights[synapse] += Vectors.dot(coefficients, ofSource);
        }
      }
    }
    return plastic.withWeights(weights);
  }

  private StimulatedNeuron model(int neuron, SynapseTable plastic) {
    double[][] throughCouplings = recurrent.onto(neuron, plastic);
    List<double[][]> throughPatterns = new ArrayList<>();
    for (int index : observed.get(neuron)) {
      throughPatterns.add(recurrent.onto(neuron, plastic, synapse -> patterns[index][plastic.partners()[synapse]]));
    }
    List<StimulatedNeuron.Response> responses = new ArrayList<>();
    for (int index : observed.get(neuron)) {
      LearnedStimulation stimulation = stimulations.get(index);
      double[] inputs = new double[stimulation.samples().size()];
      double[][] currents = new double[inputs.length][throughPatterns.size()];
      for (int i = 0; i < inputs.length; i++) {
        LearnedStimulation.Sample sample = stimulation.samples().get(i);
        inputs[i] = draft.neededInput(sample.undisturbed(), sample.row(), neuron) + change(throughCouplings, sample);
        Arrays.setAll(currents[i], pattern -> change(throughPatterns.get(pattern), sample));
      }
      responses.add(new StimulatedNeuron.Response(stimulation, inputs, currents));
    }
    return new StimulatedNeuron(draft.cells()[neuron], responses);
  }

  /** The rate that the model of each neuron must have in a stimulation, for the network to have the recorded one. */
  private double[] goalsHz(int index, List<StimulatedNeuron> models, List<PilotErrors> pilots) {
    LearnedStimulation stimulation = stimulations.get(index);
    double[] goalsHz = new double[neurons];
    for (int[] area : stimulation.areas()) {
      double[] byCouplingsHz = new double[area.length];
      for (int i = 0; i < area.length; i++) {
        List<Integer> indices = observed.get(area[i]);
        byCouplingsHz[i] = models.get(area[i]).rateHz(indices.indexOf(index), new double[indices.size()]);
      }
      double[] recordedHz = meansHz(stimulation, area, draft.rates());
      double[] wantedHz = LearnedStimulation.shrink(recordedHz, byCouplingsHz, stimulation.seconds());
      double[] correctedHz = wantedHz.clone();
      for (PilotErrors pilot : pilots) {
        double[] excessHz = meansHz(stimulation, area, pilot.excess());
        double[] reachedHz = new double[area.length];
        // The calibration of the undisturbed rates removes the bias.
        Arrays.setAll(reachedHz, i -> Math.max(0, recordedHz[i] + excessHz[i]) / Math.max(0.5, 1 + pilot.measuredBias(area[i])));
        double seconds = pilot.seconds() / draft.controlRates().conditions() * stimulation.samples().size() / draft.rates().bins();
        double[] shrunkHz = LearnedStimulation.shrink(reachedHz, wantedHz, seconds);
        Arrays.setAll(correctedHz, i -> Math.max(MIN_FRACTION * wantedHz[i], correctedHz[i] - STEP_SIZE * (shrunkHz[i] - wantedHz[i])));
      }
      for (int i = 0; i < area.length; i++) {
        goalsHz[area[i]] = correctedHz[i];
      }
    }
    return goalsHz;
  }

  private static double[] meansHz(LearnedStimulation stimulation, int[] area, RateTable rates) {
    double[] meansHz = new double[area.length];
    Arrays.setAll(meansHz, i -> stimulation.mean(sample -> rates.hz(sample.task(), sample.row(), area[i])));
    return meansHz;
  }
}

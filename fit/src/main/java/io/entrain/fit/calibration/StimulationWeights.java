package io.entrain.fit.calibration;

import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.fit.data.RateTable;
import io.entrain.network.SynapseTable;
import io.entrain.recordings.CellTypes;
import io.entrain.training.experiment.Experiment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Corrects the weights from stimulated neurons, so that all others fire at their recorded rates during each learned stimulation. This
 * comes after the limits on the couplings and after their fallback, because an experiment outranks correlations. Of all corrections with
 * this effect, it is the one that adds the least shot noise to undisturbed trials.
 *
 * <pre>w_ij += sum_s c_is p_sj</pre>
 *
 * <p>p_s is the pattern of stimulation s, and {@link StimulatedNeuron} fits the coefficients c_i of neuron i. A weight
 * that would get the opposite sign of a given cell type is fixed at 0, and the coefficients are fitted again (active-set method).
 *
 * <p>The pattern is p_sj = dr_js / (r_j + 2 Hz), where dr_js is the change of the mean spike trace r_j of a stimulated neuron.
 */
public final class StimulationWeights {
  /** Added to mean rates, so that nearly silent neurons get no large weights, 1/ms. */
  private static final double MIN_RATE = 0.002;

  /** The fraction of the error of a pilot run that is corrected. Couplings amplify the correction. */
  private static final double STEP_SIZE = 0.8;

  /** Pilot runs lower a rate to this fraction at most. Suppressing the last spikes would take weights that disturb all other trials. */
  private static final double MIN_FRACTION = 0.4;

  /** Each refit fixes more weights, and few are left after the first. */
  private static final int MAX_REFITS = 3;

  /**
   * Training is to keep the signs that cell types give these weights. So its penalty on their changes is multiplied by this factor, and
   * they have at least this size, in units of the threshold times ms. A usual weight is some hundred times as large.
   */
  private static final double TYPED_PENALTY_FACTOR = 10_000;
  private static final double MIN_TYPED_WEIGHT = 0.001;

  private final Draft draft;
  /** The given types of the neurons of the learned stimulations. All others count as unknown. */
  private final CellTypes types;
  private final int neurons;
  private final RecurrentCurrents recurrent;
  private final List<LearnedStimulation> stimulations;
  /** The weight that a coefficient of 1 adds to a synapse, {@code [stimulation][presynaptic neuron]}. */
  private final double[][] patterns;
  /** For each neuron, the indices of the stimulations that were applied to others of its session. */
  private final List<List<Integer>> observed = new ArrayList<>();

  public StimulationWeights(Draft draft, List<LearnedStimulation> stimulations, CellTypes given) {
    this.draft = draft;
    this.stimulations = stimulations;
    neurons = draft.rates().neurons();
    types = new CellTypes(new int[neurons]);
    stimulations.forEach(each -> each.sources().stream().forEach(source -> types.signs()[source] = given.signs()[source]));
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
    List<StimulatedNeuron> models = Parallel.map(neurons, neuron -> model(neuron, plastic, new BitSet()));
    List<double[]> goalsHz = Parallel.map(stimulations.size(), index -> goalsHz(index, models, pilots));
    double[] weights = plastic.copyOfWeights();
    Parallel.forEach(neurons, neuron -> {
      double[] roots = observed.get(neuron).stream().mapToDouble(index -> Math.sqrt(goalsHz.get(index)[neuron])).toArray();
      if (roots.length > 0) {
        BitSet fixed = new BitSet();
        boolean fixedMore = correct(neuron, models.get(neuron).fit(roots), plastic, fixed, weights);
        for (int round = 0; fixedMore && round < MAX_REFITS; round++) {
          fixedMore = correct(neuron, model(neuron, plastic, fixed).fit(roots), plastic, fixed, weights);
        }
      }
    });
    for (int synapse = 0; synapse < weights.length; synapse++) {
      int sign = plastic.partners()[synapse] < neurons ? types.signs()[plastic.partners()[synapse]] : 0;
      if (sign != 0) {
        weights[synapse] = sign * Math.max(MIN_TYPED_WEIGHT, sign * weights[synapse]);
      }
    }
    return plastic.withWeights(weights);
  }

  /** Returns a network in which training keeps the weights of stimulated neurons with a given type. */
  Experiment keepSigns(Experiment network) {
    ChangePenalty penalty = network.model().changePenalty();
    if (penalty == null || Arrays.stream(types.signs()).allMatch(sign -> sign == 0)) {
      return network;
    }
    SparseMatrix elements = penalty.elements()
        .map((row, column, value) -> row == column && types.signs()[row] != 0 ? TYPED_PENALTY_FACTOR * value : value);
    return network.with(new ChangePenalty(elements, penalty.feedForwardFactor()));
  }

  /**
   * Sets the weights onto a neuron for its coefficients, and returns whether a cell type has fixed more of them at 0.
   *
   * @param fixed the presynaptic neurons whose weights are 0; is extended
   */
  private boolean correct(int neuron, double[] coefficients, SynapseTable plastic, BitSet fixed, double[] weights) {
    List<Integer> indices = observed.get(neuron);
    int before = fixed.cardinality();
    double[] ofSource = new double[coefficients.length];
    for (int synapse = plastic.begin(neuron); synapse < plastic.end(neuron); synapse++) {
      int source = plastic.partners()[synapse];
      if (source < neurons) {
        Arrays.setAll(ofSource, i -> patterns[indices.get(i)][source]);
        double weight = plastic.weights().get(synapse) + Vectors.dot(coefficients, ofSource);
        if (types.forbid(source, weight)) {
          fixed.set(source);
        }
        weights[synapse] = fixed.get(source) ? 0 : weight;
      }
    }
    return fixed.cardinality() > before;
  }

  /** {@code fixed}: the presynaptic neurons whose weights are 0. */
  private StimulatedNeuron model(int neuron, SynapseTable plastic, BitSet fixed) {
    IntPredicate free = synapse -> !fixed.get(plastic.partners()[synapse]);
    double[][] throughCouplings = recurrent.onto(neuron, plastic, synapse -> free.test(synapse) ? plastic.weights().get(synapse) : 0);
    List<double[][]> throughPatterns = new ArrayList<>();
    for (int index : observed.get(neuron)) {
      throughPatterns
          .add(recurrent.onto(neuron, plastic, synapse -> free.test(synapse) ? patterns[index][plastic.partners()[synapse]] : 0));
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
    return Vectors.of(area.length, i -> stimulation.mean(sample -> rates.hz(sample.task(), sample.row(), area[i])));
  }
}

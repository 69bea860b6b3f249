package io.entrain.fit.calibration;

import io.entrain.experiment.Experiment;
import io.entrain.input.RicciardiTransfer;
import io.entrain.linalg.Vectors;
import io.entrain.network.SynapseTable;
import io.entrain.parallel.Parallel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Corrects the weights from stimulated neurons, so that all others fire at their recorded rates during each learned stimulation. This
 * comes after the limits on the couplings and after their fallback, because an experiment outranks correlations. Of all corrections with
 * this effect, it is the one that adds the least shot noise to undisturbed trials.
 */
final class StimulationWeights {
  /** Added to mean rates, so that nearly silent neurons get no large weights, 1/ms. */
  private static final double MIN_RATE = 0.002;

  /** The fraction of the error of a pilot run that is corrected. Couplings amplify the correction. */
  private static final double STEP_SIZE = 0.8;

  /** Pilot runs lower a rate to this fraction at most. Suppressing the last spikes would take weights that disturb all other trials. */
  private static final double MIN_FRACTION = 0.4;

  private final Experiment draft;
  private final List<float[]> targetHz;
  private final RicciardiTransfer[] cells;
  private final int rows;
  private final RecurrentCurrents recurrent;
  private final List<LearnedStimulation> stimulations;

  /** For each stimulation, the weight that a coefficient of 1 adds to the synapses from each neuron. */
  private final List<double[]> patterns;

  /** For each neuron, the indices of the stimulations that were applied to others of its session. */
  private final List<List<Integer>> observed;

  /** {@code targetHz}, {@code afterMs}: as in {@link RecurrentCurrents}. */
  StimulationWeights(
      Experiment draft, List<float[]> targetHz, double afterMs, RicciardiTransfer[] cells, List<LearnedStimulation> stimulations) {
    this.draft = draft;
    this.targetHz = targetHz;
    this.cells = cells;
    this.stimulations = stimulations;
    rows = draft.config().time().targetRows();
    recurrent = new RecurrentCurrents(draft.model(), targetHz, afterMs);
    patterns = stimulations.stream().map(this::pattern).toList();
    observed = Stream.<List<Integer>>generate(ArrayList::new).limit(cells.length).toList();
    IntStream.range(0, stimulations.size()).forEach(
        index -> stimulations.get(index).areas().stream().flatMapToInt(Arrays::stream).forEach(neuron -> observed.get(neuron).add(index)));
  }

  /** Each weight is proportional to the change of its spike trace, divided by the variance of this trace (a matched filter). */
  private double[] pattern(LearnedStimulation stimulation) {
    double[] weights = new double[cells.length];
    double shotNoise = 0;
    for (int source : stimulation.sources().stream().toArray()) {
      double[] trace = recurrent.trace(source);
      double rate = stimulation.mean(sample -> trace[sample.undisturbed() * rows + sample.row()]) + MIN_RATE;
      double variance = rate / (2 * draft.model().constants().synapses().tauPlasMs()[source]);
      weights[source] = stimulation.mean(sample -> change(trace, sample)) / variance;
      shotNoise += weights[source] * weights[source] * variance;
    }
    double scale = shotNoise > 0 ? 1 / Math.sqrt(shotNoise) : 0;
    return Arrays.stream(weights).map(weight -> scale * weight).toArray();
  }

  private double change(double[] ofAllTasks, LearnedStimulation.Sample sample) {
    return ofAllTasks[sample.task() * rows + sample.row()] - ofAllTasks[sample.undisturbed() * rows + sample.row()];
  }

  /** Corrects the weights. {@code pilots}: the errors of the pilot runs with frozen weights so far. */
  SynapseTable addTo(SynapseTable plastic, List<PilotErrors> pilots) {
    List<StimulatedNeuron> models = Parallel.map(cells.length, neuron -> model(neuron, plastic));
    List<double[]> roots = Parallel.map(stimulations.size(), index -> roots(index, models, pilots));
    double[] weights = IntStream.range(0, plastic.synapses()).mapToDouble(plastic.weights()::get).toArray();
    IntStream.range(0, cells.length).filter(neuron -> !observed.get(neuron).isEmpty()).forEach(neuron -> {
      double[] coefficients = models.get(neuron).fit(observed.get(neuron).stream().mapToDouble(i -> roots.get(i)[neuron]).toArray());
      recurrentSynapses(neuron, plastic)
          .forEach(synapse -> weights[synapse] += Vectors.dot(coefficients, patternsFrom(plastic.partners()[synapse], neuron)));
    });
    return plastic.withWeights(weights);
  }

  private IntStream recurrentSynapses(int neuron, SynapseTable plastic) {
    return IntStream.range(plastic.begin(neuron), plastic.end(neuron)).filter(synapse -> plastic.partners()[synapse] < cells.length);
  }

  private double[] patternsFrom(int source, int neuron) {
    return observed.get(neuron).stream().mapToDouble(index -> patterns.get(index)[source]).toArray();
  }

  private StimulatedNeuron model(int neuron, SynapseTable plastic) {
    double[] present = recurrent.onto(neuron, plastic);
    double external = draft.model().constants().synapses().externalInput()[neuron];
    List<double[]> added = observed.get(neuron).stream().map(patterns::get).map(pattern -> {
      double[] current = new double[present.length];
      recurrentSynapses(neuron, plastic).map(synapse -> plastic.partners()[synapse]).filter(source -> pattern[source] != 0)
          .forEach(source -> Vectors.addScaled(current, recurrent.trace(source), pattern[source]));
      return current;
    }).toList();
    return new StimulatedNeuron(cells[neuron], observed.get(neuron).stream().map(stimulations::get).map(stimulation -> {
      double[] inputs = stimulation.samples().stream()
          .mapToDouble(
              sample -> draft.tasks().get(sample.undisturbed()).targets().get(sample.row(), neuron) + external + change(present, sample))
          .toArray();
      double[][] currents = stimulation.samples().stream()
          .map(sample -> added.stream().mapToDouble(current -> change(current, sample)).toArray()).toArray(double[][]::new);
      return new StimulatedNeuron.Response(stimulation, inputs, currents);
    }).toList());
  }

  /** The square root of the rate that the model of each neuron must have in a stimulation, for the network to have the recorded one. */
  private double[] roots(int index, List<StimulatedNeuron> models, List<PilotErrors> pilots) {
    LearnedStimulation stimulation = stimulations.get(index);
    double[] roots = new double[cells.length];
    for (int[] area : stimulation.areas()) {
      double[] byCouplingsHz = Arrays.stream(area)
          .mapToDouble(neuron -> models.get(neuron).rateHz(observed.get(neuron).indexOf(index), new double[observed.get(neuron).size()]))
          .toArray();
      double[] recordedHz = means(stimulation, area, targetHz);
      double[] wantedHz = LearnedStimulation.shrink(recordedHz, byCouplingsHz, stimulation.seconds());
      double[] correctedHz = wantedHz.clone();
      for (PilotErrors pilot : pilots) {
        double[] reachedHz = means(stimulation, area, pilot.excessHz());
        // The calibration of the undisturbed rates removes the bias.
        Arrays.setAll(reachedHz, i -> Math.max(0, recordedHz[i] + reachedHz[i]) / Math.max(0.5, 1 + pilot.measuredBias(area[i])));
        double seconds = pilot.seconds() / draft.undisturbed().tasks().size() * stimulation.samples().size() / rows;
        double[] shrunkHz = LearnedStimulation.shrink(reachedHz, wantedHz, seconds);
        Arrays.setAll(correctedHz, i -> Math.max(MIN_FRACTION * wantedHz[i], correctedHz[i] - STEP_SIZE * (shrunkHz[i] - wantedHz[i])));
      }
      IntStream.range(0, area.length).forEach(i -> roots[area[i]] = Math.sqrt(correctedHz[i]));
    }
    return roots;
  }

  private double[] means(LearnedStimulation stimulation, int[] neurons, List<float[]> tables) {
    return Arrays.stream(neurons)
        .mapToDouble(neuron -> stimulation.mean(sample -> tables.get(sample.task())[sample.row() * cells.length + neuron])).toArray();
  }
}

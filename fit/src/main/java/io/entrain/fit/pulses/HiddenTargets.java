package io.entrain.fit.pulses;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.fit.calibration.Draft;
import io.entrain.fit.data.RateTable;
import io.entrain.input.TransferFunction;
import io.entrain.random.RandomStream;
import io.entrain.recordings.Stimulation;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.TestResults;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleBiFunction;

/**
 * Makes up the target currents of hidden neurons from the rates that the recorded ones learn.
 *
 * <p>A network can only generate activity whose future follows from its present state. So each hidden neuron follows a random mixture of
 * the {@link LatentFactors} of its area at several nearby times (a delay embedding). Smooth noise is added, which tells apart the times and
 * conditions at which the recorded rates are alike, as the hints of full-FORCE do (DePasquale et al., 2018). Until a pulse has told the
 * condition, all conditions have the same targets. A stimulation changes their rates and their selectivity as it changes those of
 * their {@link StimulatedArea}. The {@link EventTiming} says how both parts depend on the events.
 *
 * <pre>input = offset + amplitude (sqrt(1 - f) mixture + sqrt(f) noise)</pre>
 *
 * <p>The mixture and the noise have a variance of 1, f is the fraction of noise, and the offset sets the mean rate. The first two axes of
 * all arrays are {@code [condition][bin]}.
 *
 * <p>By default, the targets have the standard deviation 2, and mix 12 factors at five lags. Without mixtures of conditions, half of the
 * noise that tells the time goes to the code of the condition.
 */
final class HiddenTargets {
  /** States are scaled to the same length, unless their squared length is below about this fraction of the mean one. */
  private static final double MIN_POWER = 0.05;
  private static final double MAX_CURRENT = 5;
  private static final int OFFSET_ITERATIONS = 6;

  private final Draft draft;
  private final HiddenDesign design;
  private final List<Stimulation> stimulations;
  private final int conditions;
  /** The number of conditions without a stimulation. */
  private final int controls;
  private final int bins;
  private final RandomStream random;
  private final EventTiming timing;

  HiddenTargets(Draft draft, HiddenDesign design) {
    this.draft = draft;
    this.design = design;
    ExperimentConfig config = draft.network().config();
    stimulations = draft.network().stimulations();
    conditions = draft.rates().conditions();
    controls = draft.controlRates().conditions();
    bins = draft.rates().bins();
    random = RandomStream.of(config.seed(), "hidden-targets");
    timing = new EventTiming(draft, design, random);
  }

  /** Returns the total input of each hidden neuron. {@code neurons}: the table of all neurons, with their areas. */
  List<double[][]> inputs(AttributeTable neurons) {
    int first = RecordedUnits.of(draft.network().config()).count();
    double[][][] inputs = new double[neurons.rows() - first][][];
    for (int[] area : neurons.groups(TestResults.AREA).values()) {
      int[] hidden = Arrays.stream(area).filter(neuron -> neuron >= first).toArray();
      if (hidden.length > 0) {
        RateTable recorded = draft.rates().ofNeurons(Arrays.copyOf(area, area.length - hidden.length));
        double[][][] states = timing.states(LatentFactors.of(recorded, controls, design.maxFactors()));
        normalise(states);
        StimulatedArea stimulated = StimulatedArea.of(recorded, stimulations);
        Parallel.forEach(hidden.length, i -> inputs[hidden[i] - first] = input(hidden[i], states, stimulated));
      }
    }
    return List.of(inputs);
  }

  /** Gives the states about the same length, so that the hidden neurons are as active at rest as in a response. */
  private void normalise(double[][][] states) {
    double[] powers = ofControls(table((condition, bin) -> Vectors.dot(states[condition][bin], states[condition][bin])));
    double minPower = MIN_POWER * Vectors.sum(powers) / powers.length;
    for (double[][] trajectory : states) {
      for (double[] state : trajectory) {
        double length = Math.sqrt(Vectors.dot(state, state) + minPower);
        Arrays.setAll(state, k -> length > 0 ? state[k] / length : 0);
      }
    }
  }

  private double[][] input(int neuron, double[][][] states, StimulatedArea area) {
    double[] loadings = random.normals(neuron, 0, states[0][0].length);
    double[][] mixture = table((condition, bin) -> Vectors.dot(states[condition][bin], loadings));
    double variance = Vectors.variance(ofControls(mixture));
    double mixtureScale = variance > 0 ? Math.sqrt((1 - timing.noiseFraction()) / variance) : 0;
    double[][] noise = timing.noise(neuron, area.selectivities());
    double noiseScale = Math.sqrt(timing.noiseFraction());
    TransferFunction cell = draft.cells()[neuron];
    double amplitude = design.amplitude() * cell.unit();
    double[][] input = table((condition, bin) -> amplitude * (mixtureScale * mixture[condition][bin] + noiseScale * noise[condition][bin]));
    setMeanRate(input, cell);
    for (Stimulation stimulation : stimulations) {
      if (stimulation.stimulates(neuron)) {
        double[] stimulated = input[stimulation.task()];
        for (int bin = stimulation.firstRow(draft.binMs(), bins); bin < stimulation.endRow(draft.binMs(), bins); bin++) {
          double rateHz = area.gains()[stimulation.task()][bin] * cell.rate(stimulated[bin]);
          stimulated[bin] = cell.meanInput(Math.clamp(rateHz, TransferFunction.ZERO_RATE_FLOOR_HZ, cell.rateAboveRest(MAX_CURRENT)));
        }
      }
    }
    return input;
  }

  /** Finds the offset of an input by fixed-point iteration. */
  private void setMeanRate(double[][] input, TransferFunction cell) {
    shift(input, -Vectors.mean(ofControls(input)));
    for (int iteration = 0; iteration < OFFSET_ITERATIONS; iteration++) {
      DoubleSummaryStatistics ratesHz = new DoubleSummaryStatistics();
      for (double value : ofControls(input)) {
        ratesHz.accept(cell.rate(value));
      }
      shift(input, cell.meanInput(design.meanRateHz()) - cell.meanInput(ratesHz.getAverage()));
    }
  }

  private static void shift(double[][] input, double offset) {
    for (double[] timeCourse : input) {
      Arrays.setAll(timeCourse, bin -> timeCourse[bin] + offset);
    }
  }

  private double[][] table(ToDoubleBiFunction<Integer, Integer> ofConditionAndBin) {
    double[][] values = new double[conditions][bins];
    for (int condition = 0; condition < conditions; condition++) {
      for (int bin = 0; bin < bins; bin++) {
        values[condition][bin] = ofConditionAndBin.applyAsDouble(condition, bin);
      }
    }
    return values;
  }

  /** The values in all bins of the conditions without a stimulation. */
  private double[] ofControls(double[][] values) {
    return Vectors.concatenate(values, controls);
  }
}

package io.entrain.fit.calibration;

import io.entrain.engine.linalg.BitSets;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.data.TrainingSet;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.Stimulation;
import io.entrain.training.metrics.TestResults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The evidence of one stimulation in one session.
 *
 * @param sources the stimulated neurons
 * @param areas the other neurons of the session, in a set for each area
 * @param samples the rows of the targets during the stimulation, in all of its conditions
 * @param seconds for how long the training trials have shown it
 */
public record LearnedStimulation(BitSet sources, List<int[]> areas, List<Sample> samples, double seconds) {
  /** The variance of counts in stimulated trials, relative to that of a Poisson process, with the error of the undisturbed rates. */
  private static final double FANO_FACTOR = 1.2;

  /**
   * One row of the targets.
   *
   * @param seconds its duration in all training trials of its task
   */
  record Sample(int task, int undisturbed, int row, double seconds) {}

  /** The evidence of each learned stimulation in each session that has trials of it. */
  public static List<LearnedStimulation> of(TrainingSet training) {
    List<LearnedStimulation> all = new ArrayList<>();
    for (SessionPart part : SessionPart.of(training.description())) {
      Map<String, List<Stimulation>> byName = training.learnedStimulations().stream()
          .filter(stimulation -> part.ownTask(stimulation.task()) >= 0)
          .collect(Collectors.groupingBy(Stimulation::name, TreeMap::new, Collectors.toList()));
      byName.values().forEach(conditions -> all.add(of(training, part, conditions)));
    }
    all.removeIf(evidence -> evidence.sources.isEmpty() || evidence.seconds == 0);
    return all;
  }

  private static LearnedStimulation of(TrainingSet training, SessionPart part, List<Stimulation> conditions) {
    Session recording = training.description();
    double rowS = recording.timing().binWidthS();
    int rows = recording.timing().rows();
    List<Sample> samples = new ArrayList<>();
    for (Stimulation stimulation : conditions) {
      double seconds = training.trialCount(part, stimulation.task()) * rowS;
      for (int row = stimulation.firstRow(1000 * rowS, rows); row < stimulation.endRow(1000 * rowS, rows); row++) {
        samples.add(new Sample(stimulation.task(), stimulation.undisturbed(), row, seconds));
      }
    }
    BitSet sources = BitSets.of(Arrays.stream(part.neurons()).filter(conditions.getFirst()::stimulates));
    int[] others = Arrays.stream(part.neurons()).filter(neuron -> !sources.get(neuron)).toArray();
    List<int[]> areas = recording.neurons().select(others).groups(TestResults.AREA).values().stream()
        .map(area -> Vectors.select(others, area)).toList();
    return new LearnedStimulation(sources, areas, samples, samples.stream().mapToDouble(Sample::seconds).sum());
  }

  /** The mean over the time of the stimulation in all training trials. */
  double mean(ToDoubleFunction<Sample> value) {
    return samples.stream().mapToDouble(sample -> sample.seconds * value.applyAsDouble(sample)).sum() / seconds;
  }

  /** The variance of the square root of a rate that was measured for this time, Hz. It does not depend on the rate. */
  static double noise(double seconds) {
    return FANO_FACTOR / (4 * seconds);
  }

  /**
   * Shrinks the measured rates of an area towards a multiple of the expected ones, as far as noise explains their differences (empirical
   * Bayes). The mean rate of the area stays as it was measured.
   */
  static double[] shrink(double[] measuredHz, double[] expectedHz, double seconds) {
    double factor = Vectors.mean(measuredHz) / Math.max(Double.MIN_NORMAL, Vectors.mean(expectedHz));
    double[] differences = Vectors.of(measuredHz.length, i -> Math.sqrt(measuredHz[i]) - Math.sqrt(factor * expectedHz[i]));
    double byNoise = (measuredHz.length - 1) * noise(seconds);
    double squares = Vectors.dot(differences, differences);
    double kept = squares > byNoise ? 1 - byNoise / squares : 0;
    return Vectors.of(measuredHz.length, i -> kept * measuredHz[i] + (1 - kept) * factor * expectedHz[i]);
  }
}

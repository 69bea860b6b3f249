package io.entrain.fit.calibration;

import io.entrain.attributes.AttributeTable;
import io.entrain.linalg.BitSets;
import io.entrain.linalg.Vectors;
import io.entrain.metrics.TestResults;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.SessionPart;
import io.entrain.recording.Stimulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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

  /** Those that a network learns from a recording. {@code heldOutFold}: from 1; 0: none. */
  public static List<LearnedStimulation> of(Session recording, int heldOutFold) {
    List<LearnedStimulation> all = new ArrayList<>();
    for (SessionPart part : SessionPart.of(recording)) {
      recording.stimulations().stream().filter(each -> each.learned() && part.ownTask(each.task()) >= 0)
          .collect(Collectors.groupingBy(Stimulation::name, TreeMap::new, Collectors.toList())).values()
          .forEach(conditions -> all.add(of(recording, part, conditions, heldOutFold)));
    }
    return all.stream().filter(each -> !each.sources.isEmpty() && each.seconds > 0).toList();
  }

  private static LearnedStimulation of(Session recording, SessionPart part, List<Stimulation> conditions, int heldOutFold) {
    AttributeTable trials = recording.trials();
    double rowS = recording.timing().binWidthS();
    int rows = recording.timing().rows();
    List<Sample> samples = new ArrayList<>();
    for (Stimulation each : conditions) {
      long count = Arrays.stream(part.trials()).filter(trial -> trials.number(ConvertedRecording.TASK, trial) == each.task() + 1)
          .filter(trial -> heldOutFold == 0 || trials.number("fold", trial) != heldOutFold).count();
      IntStream.range(each.firstRow(1000 * rowS, rows), each.endRow(1000 * rowS, rows))
          .forEach(row -> samples.add(new Sample(each.task(), each.undisturbed(), row, count * rowS)));
    }
    BitSet sources = BitSets.of(Arrays.stream(part.neurons()).filter(conditions.getFirst()::stimulates));
    int[] others = Arrays.stream(part.neurons()).filter(neuron -> !sources.get(neuron)).toArray();
    List<int[]> areas = recording.neurons().select(others).groups(TestResults.AREA).values().stream()
        .map(area -> Arrays.stream(area).map(i -> others[i]).toArray()).toList();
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
    double[] differences = new double[measuredHz.length];
    Arrays.setAll(differences, i -> Math.sqrt(measuredHz[i]) - Math.sqrt(factor * expectedHz[i]));
    double byNoise = (measuredHz.length - 1) * noise(seconds);
    double squares = Vectors.dot(differences, differences);
    double kept = squares > byNoise ? 1 - byNoise / squares : 0;
    return IntStream.range(0, measuredHz.length).mapToDouble(i -> kept * measuredHz[i] + (1 - kept) * factor * expectedHz[i]).toArray();
  }
}

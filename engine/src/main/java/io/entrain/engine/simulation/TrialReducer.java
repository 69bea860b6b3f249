package io.entrain.engine.simulation;

import io.entrain.engine.linalg.RealArray;
import io.entrain.input.TargetCorrelation;
import io.entrain.network.NeuronTable;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reduces what the partitions have recorded in the trials of one run to their records, and to the sums of each condition. Thread-safe. */
public final class TrialReducer {
  /** The number of neurons that all prepared correlations may have together. */
  private static final int PREPARED_NEURONS = 1 << 19;

  private final int neurons;
  private final Map<Integer, ConditionSums.Builder> sums = new ConcurrentHashMap<>();

  /** Prepared correlations. Not all are kept, since each setting of a scan may have its own periods. */
  private final Map<Period, TargetCorrelation> prepared = new ConcurrentHashMap<>();

  /** The rows are compared by identity, so that trials with the same probes have the same periods. */
  private record Period(int condition, int[] rows) {
    <T> T[] of(T[] allRows) {
      T[] own = Arrays.copyOf(allRows, rows.length);
      Arrays.setAll(own, i -> allRows[rows[i]]);
      return own;
    }
  }

  /** {@code neurons}: the size of the network. */
  public TrialReducer(int neurons) {
    this.neurons = neurons;
  }

  /**
   * Returns the record of a trial, and adds it to the sums if its probes say so.
   *
   * @param recorded the records of all partitions, in any order
   * @param inputs those of the trial
   */
  public SimulatedTrial reduce(ProbedTrial trial, Collection<RangeRecord> recorded, DrawnInputs inputs, double seconds) {
    List<RangeRecord> parts = recorded.stream().sorted(Comparator.comparingInt(part -> part.range().from())).toList();
    Probes probes = trial.probes();
    double[][] averages = joinedAverages(parts);
    if (probes.summed()) {
      sums.computeIfAbsent(trial.condition(), _ -> new ConditionSums.Builder(trial.comparedTargets())).add(averages);
    }
    double[][] correlations = new double[probes.periods().length][];
    Arrays.setAll(correlations, period -> correlations(averages, new Period(trial.condition(), probes.periods()[period]), trial));
    return new SimulatedTrial(
        SimulatedSpikes.join(parts.stream().map(RangeRecord::spikes).toList()),
        probes.inputSpikes() ? inputs.inputSpikes() : SimulatedSpikes.NONE, selected(averages, probes.averaged()), correlations,
        joinedSamples(parts, probes.sampling()), seconds);
  }

  /** The sums of each condition, after all trials. */
  public Map<Integer, ConditionSums> sums() {
    return sums.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, condition -> condition.getValue().build()));
  }

  private double[][] joinedAverages(List<RangeRecord> parts) {
    if (parts.size() == 1) {
      return parts.getFirst().averages();
    }
    double[][] joined = new double[parts.getFirst().averages().length][neurons];
    for (RangeRecord part : parts) {
      for (int row = 0; row < joined.length; row++) {
        System.arraycopy(part.averages()[row], 0, joined[row], part.range().from(), part.range().size());
      }
    }
    return joined;
  }

  private static float[][] selected(double[][] averages, int[] chosen) {
    float[][] selected = new float[averages.length][chosen.length];
    for (int row = 0; row < averages.length; row++) {
      for (int i = 0; i < chosen.length; i++) {
        selected[row][i] = (float) averages[row][chosen[i]];
      }
    }
    return selected;
  }

  private double[] correlations(double[][] averages, Period period, ProbedTrial trial) {
    if ((long) prepared.size() * neurons > PREPARED_NEURONS) {
      prepared.clear();
    }
    NeuronTable targets = trial.comparedTargets();
    TargetCorrelation correlation =
        prepared.computeIfAbsent(period, _ -> new TargetCorrelation(new NeuronTable(targets.neurons(), period.of(targets.rows()))));
    return correlation.with(period.of(averages));
  }

  private static List<RealArray> joinedSamples(List<RangeRecord> parts, Probes.Sampling sampling) {
    if (parts.size() == 1) {
      return parts.getFirst().samples();
    }
    int count = sampling.neurons().length;
    List<RealArray> joined =
        parts.getFirst().samples().stream().map(own -> RealArray.allocate(own.precision(), sampling.times() * count)).toList();
    for (RangeRecord part : parts) {
      int[] columns = IntStream.range(0, count).filter(i -> part.range().contains(sampling.neurons()[i])).toArray();
      for (int quantity = 0; quantity < joined.size(); quantity++) {
        RealArray own = part.samples().get(quantity);
        for (int i = 0; i < own.length(); i++) {
          joined.get(quantity).set(i / columns.length * count + columns[i % columns.length], own.get(i));
        }
      }
    }
    return joined;
  }
}

package io.entrain.perturbation;

import io.entrain.config.ConfigException;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.BitSets;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.perturbation.ScreenResults.Row;
import io.entrain.training.LocalExperiment;
import io.entrain.training.TrialBatch;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Silences or drives each of some neurons by itself. The trials are those that a {@link PerturbationRunner} would simulate for this neuron,
 * but only one change of each unit is kept of them, so the memory does not grow with the trials of further neurons.
 */
public final class ScreenRunner {
  /** An effect has a rate, a change, an error, a p-value and a q-value, and takes two more numbers while the p-values are ranked. */
  private static final int BYTES_PER_EFFECT = 7 * Double.BYTES;
  private static final double HEAP_FRACTION = 0.5;
  private static final long MAX_EFFECTS = 1L << 30;

  private final PerturbedNetwork network;
  private final PlannedPerturbation perturbation;
  private final TimeBins bins;
  private final int from;
  private final int to;
  private final int units;

  private ScreenRunner(PerturbedNetwork network, PerturbationChoice choice) {
    this.network = network;
    perturbation = network.plan(choice);
    bins = TimeBins.of(network.config().time(), perturbation.first(), perturbation.last());
    from = bins.begin(bins.measured());
    to = bins.end(bins.measured());
    units = network.units().count();
  }

  /**
   * Screens the network in a data directory.
   *
   * @param choice silences or drives all neurons that are to take turns
   * @throws ConfigException if there are no such neurons or times, or if the effects do not fit into the memory
   */
  public static ScreenResults run(
      LocalExperiment opened, PerturbationChoice choice, PerturbationOptions options, ProgressListener progress) {
    return new ScreenRunner(new PerturbedNetwork(opened, options, progress), choice).run();
  }

  private ScreenResults run() {
    int trials = network.options().trials();
    int[] neurons = perturbation.neurons().stream().toArray();
    requireMemory(neurons.length);
    TrialBatch.count(trials, network.experiment().tasks().size());
    network.expect(trials * (1L + neurons.length));
    ResponseRecorder recorder = network.recorder(List.of(bins), false);
    List<List<TrialResponse>> alone = new ArrayList<>();
    List<Row> rows = new ArrayList<>();
    List<TrialSet> sets = new ArrayList<>();
    sets.add(
        new TrialSet(
            () -> TrialSet.Change.NONE, 0, trials, recorder, null, TrialSet.Observer.NONE,
            responses -> alone.addAll(responses.getFirst())));
    for (int neuron : neurons) {
      sets.add(
          new TrialSet(
              () -> TrialSet.Change.of(perturbation.of(only(neuron), Map.of(), network.config())), 0, trials, recorder, null,
              TrialSet.Observer.NONE, changed -> rows.add(row(neuron, network.pairs(bins, alone, changed.getFirst())))));
    }
    network.simulate(network.intact(), sets);
    TimeConfig time = network.config().time();
    return new ScreenResults(
        perturbation.choice(), trials, network.intact().weightsId(), network.config().digest(), perturbation.fromMs(time),
        perturbation.toMs(time), bins.measured(), rows,
        Significance.qValues(rows.stream().map(Row::pValues).toArray(double[][]::new)));
  }

  private void requireMemory(int neurons) {
    long maxEffects = Math.min(MAX_EFFECTS, (long) (HEAP_FRACTION * Runtime.getRuntime().maxMemory() / BYTES_PER_EFFECT));
    if ((long) neurons * units > maxEffects) {
      throw new ConfigException(
          "`each`: the effects of %d neurons on %d do not fit into the memory; screen at most %d at a time"
              .formatted(neurons, units, maxEffects / units));
    }
  }

  private static BitSet only(int neuron) {
    return BitSets.of(IntStream.of(neuron));
  }

  private Row row(int neuron, List<TrialPairs> tasks) {
    List<CountDifferences> differences = tasks.stream().map(task -> task.differences(from, to)).toList();
    List<RateChange> changes = differences.stream().map(CountDifferences::rateChange).toList();
    List<Estimate> meansHz =
        IntStream.range(0, units).mapToObj(unit -> Estimate.average(changes.stream().map(task -> task.of(unit)).toList())).toList();
    Lazy<BitSet> reached = new Lazy<>(() -> network.paths().reachedFrom(only(neuron)));
    BitSet unreached = BitSets.of(
        IntStream.range(0, units)
            .filter(unit -> differences.stream().allMatch(task -> task.squares()[unit] == 0) && !reached.get().get(unit)));
    double[] pValues =
        Vectors.of(units, unit -> unit == neuron || unreached.get(unit) ? Double.NaN : CountDifferences.pValue(differences, unit));
    int[] others = PlannedPerturbation.others(only(neuron), network.units());
    Estimate othersHz = Estimate.average(tasks.stream().map(task -> task.counts(others).changeHz(from, to)).toList());
    double[] ratesHz = Vectors.of(units, unit -> Vectors.mean(differences, task -> task.rateHz(unit)));
    RateChange change = new RateChange(Estimate.means(meansHz), Estimate.errors(meansHz));
    return new Row(neuron, tasks.stream().mapToInt(TrialPairs::events).toArray(), ratesHz, change, pValues, unreached, othersHz);
  }
}

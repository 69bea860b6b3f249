package io.entrain.training.initialisation;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.network.InitialActivity;
import io.entrain.network.PermittedSynapses;
import io.entrain.recordings.RecordedTables;
import io.entrain.recordings.TableSize;
import io.entrain.recordings.TargetSource;
import io.entrain.training.experiment.TargetPlan;
import java.util.Arrays;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Places recorded neurons inside a larger balanced network, as Kim et al. (2023) do. Each recorded neuron becomes the target of the
 * excitatory neuron whose rate in the untrained network is closest to its own. The other neurons are not trained.
 */
final class Embedding {
  /** The rates of the untrained network are measured for at least this time. */
  private static final double MEASURED_MS = 20_000;

  private Embedding() {}

  /**
   * Reads the recorded rates, and matches their neurons to those of the network.
   *
   * @param initialPass runs the initial pass with the noise of a trial
   * @throws ConfigException if the network has no static synapses, or too few excitatory neurons
   */
  static TargetPlan plan(ExperimentConfig config, TargetSource source, IntFunction<InitialActivity> initialPass) {
    if (config.dynamics().synapses().k() == 0) {
      throw new ConfigException("--embed: needs static synapses (K > 0), because they are the only input of the untrained neurons");
    }
    TableSize size = TableSize.of(source);
    int excitatory = config.population().excitatory();
    if (size.columns() > excitatory) {
      throw new ConfigException(
          "--embed: %s has %d neurons, and the network only Ne = %d excitatory ones; use a larger Ncells"
              .formatted(source.files().getFirst(), size.columns(), excitatory));
    }
    TargetSource oriented = source.along(size.timeAxis());
    RecordedTables tables = TargetPlan.read(config, oriented, size.columns()).recording().orElseThrow().tables();
    double trialMs = config.time().steps() * config.time().dtMs();
    int trials = (int) Math.ceil(MEASURED_MS / trialMs);
    double[] modelHz = new double[excitatory];
    for (int trial = 0; trial < trials; trial++) {
      int[] counts = initialPass.apply(trial).spikeCounts();
      Arrays.setAll(modelHz, neuron -> modelHz[neuron] + 1000 * counts[neuron] / (trials * trialMs));
    }
    int[] columns = match(meanRates(tables), modelHz, config.population().neurons());
    RecordedTables matched = new RecordedTables(tables.rows(), tables.columns(), tables.tables(), columns, tables.notes());
    return new TargetPlan(tables.tasks(), Optional.of(new TargetPlan.Recording(matched, oriented, columns)));
  }

  private static double[] meanRates(RecordedTables tables) {
    double[] means = new double[tables.columns()];
    for (double[] table : tables.tables()) {
      for (int i = 0; i < table.length; i++) {
        means[i % means.length] += table[i] / tables.rows() / tables.tasks();
      }
    }
    return means;
  }

  /**
   * Returns the recorded neuron of each neuron of the network, or -1. The fastest recorded neurons choose first, because they are rarest.
   *
   * @param modelHz the rates of the first neurons of the network, among which the recorded ones choose
   */
  static int[] match(double[] recordedHz, double[] modelHz, int neurons) {
    Comparator<Candidate> byRate = Comparator.comparingDouble(Candidate::hz).thenComparingInt(Candidate::neuron);
    NavigableSet<Candidate> free = new TreeSet<>(byRate);
    IntStream.range(0, modelHz.length).forEach(neuron -> free.add(new Candidate(modelHz[neuron], neuron)));
    int[] columns = new int[neurons];
    Arrays.fill(columns, -1);
    IntStream.range(0, recordedHz.length).boxed().sorted(Comparator.comparingDouble(unit -> -recordedHz[unit])).forEachOrdered(unit -> {
      Candidate wanted = new Candidate(recordedHz[unit], -1);
      Candidate closest = Stream.of(free.floor(wanted), free.ceiling(wanted)).filter(Objects::nonNull)
          .min(Comparator.comparingDouble(candidate -> Math.abs(candidate.hz - wanted.hz))).orElseThrow();
      free.remove(closest);
      columns[closest.neuron] = unit;
    });
    return columns;
  }

  private record Candidate(double hz, int neuron) {}

  /** Trained neurons receive plastic synapses from each other and from inhibitory neurons. */
  static PermittedSynapses synapses(PopulationConfig population, IntPredicate trained) {
    return new PermittedSynapses() {
      @Override
      public int group(int postsynaptic) {
        return trained.test(postsynaptic) ? 1 : 0;
      }

      @Override
      public boolean permits(int presynaptic, int group) {
        return trained.test(presynaptic) || !population.isExcitatory(presynaptic);
      }
    };
  }
}

package io.entrain.training.initialisation;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.network.EdgeList;
import io.entrain.network.PermittedSynapses;
import io.entrain.recordings.RecordedTables;
import io.entrain.recordings.TableSize;
import io.entrain.recordings.TargetSource;
import io.entrain.recordings.synapse.SynapseList;
import io.entrain.training.experiment.TargetPlan;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Places recorded neurons inside a larger balanced network, as Kim et al. (2023) do. Each recorded neuron becomes the target of the
 * excitatory neuron whose rate in the untrained network is closest to its own. The other neurons are not trained.
 */
public final class Embedding {
  /** A slower network has too few spikes to match neurons, and to give them noise. */
  private static final double MIN_RATE_HZ = 0.1;

  private Embedding() {}

  /**
   * Reads the recorded rates, and matches their neurons to those of the network.
   *
   * @param untrained measures the network
   * @throws ConfigException if the network has no static synapses, has too few excitatory neurons, or is silent
   */
  static TargetPlan plan(ExperimentConfig config, TargetSource source, Supplier<StaticNetwork.Activity> untrained) {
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
    int[] candidates = config.population().excitatoryNeurons().stream().toArray();
    double[] modelHz = Vectors.select(untrained.get().ratesHz(), candidates);
    if (Vectors.mean(modelHz) < MIN_RATE_HZ) {
      throw new ConfigException(
          String.format(
              Locale.ROOT,
              "--embed: the untrained excitatory neurons fire at %.2f Hz: must be at least %.1f Hz; use a larger X_bale, or sig",
              Vectors.mean(modelHz), MIN_RATE_HZ));
    }
    int[] ofCandidates = match(meanRates(tables), modelHz, excitatory);
    int[] columns = new int[config.population().neurons()];
    Arrays.setAll(columns, neuron -> config.population().isExcitatory(neuron) ? ofCandidates[Arrays.binarySearch(candidates, neuron)] : -1);
    RecordedTables matched = new RecordedTables(tables.rows(), tables.columns(), tables.tables(), columns, tables.notes());
    return new TargetPlan(tables.tasks(), Optional.of(new TargetPlan.Recording(matched, oriented, columns)));
  }

  /** The neurons whose weights are negative; empty if there are none, or if a neuron has weights of both signs. */
  public static Optional<BitSet> inhibitoryBySign(EdgeList synapses) {
    double[] weights = synapses.weights();
    BitSet negative = new BitSet();
    BitSet positive = new BitSet();
    for (int edge = 0; weights != null && edge < weights.length; edge++) {
      if (weights[edge] != 0 && synapses.from()[edge] >= 0) {
        (weights[edge] < 0 ? negative : positive).set(synapses.from()[edge]);
      }
    }
    return negative.isEmpty() || negative.intersects(positive) ? Optional.empty() : Optional.of(negative);
  }

  /**
   * The parameters with the populations that the signs of the user's static synapses give, unless these fit the first Ne neurons.
   *
   * @throws ConfigException if they contradict Ne
   */
  static ExperimentConfig withSigns(ExperimentConfig config, WiringOptions wiring) {
    PopulationConfig population = config.population();
    Optional<BitSet> inhibitory = wiring.fixed().map(SynapseList::numbered).flatMap(Embedding::inhibitoryBySign)
        .filter(negative -> negative.length() <= population.neurons() && negative.nextSetBit(0) < population.excitatory());
    if (inhibitory.isEmpty()) {
      return config;
    }
    BitSet excitatory = inhibitory.get();
    excitatory.flip(0, population.neurons());
    if (excitatory.cardinality() != population.excitatory()) {
      throw new ConfigException(
          "--static-wiring: %d neurons have no negative weights, and Ne is %d; set Ne = %1$d"
              .formatted(excitatory.cardinality(), population.excitatory()));
    }
    return config.with(population.with(excitatory));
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

package io.entrain.analysis;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.network.SynapseTable;
import io.entrain.random.DrawSequence;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * How the weights of plastic synapses depend on the similarity of the targets of their two neurons, in bins with equally many synapses. The
 * same is computed after the targets of the presynaptic neurons were exchanged at random between neurons with nearly the same firing rate.
 *
 * @param similarity mean similarity in each bin
 * @param weight mean weight in each bin, ms
 * @param error its standard error
 * @param chance the range of nineteen in twenty of the mean weights with exchanged targets
 * @param correlation rank correlation of weight and similarity; NaN if there are no synapses, or if all weights are equal
 * @param chanceCorrelation the range of nineteen in twenty of this correlation with exchanged targets
 */
public record WeightSimilarity(
    int synapses,
    double[] similarity,
    double[] weight,
    double[] error,
    Range[] chance,
    double correlation,
    Range chanceCorrelation) {
  private static final int BINS = 10;
  private static final int PERMUTATIONS = 100;
  /** Of more synapses, an evenly spread part is used. */
  private static final int MAX_SYNAPSES = 50_000;
  /** Number of neurons, with neighbouring firing rates, that exchange their targets. */
  private static final int EXCHANGING = 20;

  /** A range from the lower to the upper of two quantiles. */
  public record Range(double lower, double upper) {
    static Range of(double[] values) {
      Quantiles quantiles = Quantiles.of(values);
      return new Range(quantiles.at(0.025), quantiles.at(0.975));
    }
  }

  /**
   * Measures the synapses from some neurons.
   *
   * @param table plastic synapses, by postsynaptic neuron
   * @param sources chooses the presynaptic neurons
   */
  public static WeightSimilarity of(SynapseTable table, TargetShapes targets, IntPredicate sources, double[] rates, long seed) {
    Synapses synapses = Synapses.of(table, targets, sources);
    int[] byRate =
        Indices
            .sortedBy(Indices.where(table.rows().size(), neuron -> sources.test(neuron) && targets.has(neuron)), neuron -> rates[neuron]);
    Exchanges exchanges = Exchanges.of(synapses, targets, byRate, table.rows().size());
    double[] observed = exchanges.unchanged();
    double[] edges = edges(observed);
    double[] weightRanks = Correlations.ranks(synapses.weights);
    double[][] means = new double[BINS][PERMUTATIONS];
    double[] correlations = new double[PERMUTATIONS];
    Parallel.forEach(PERMUTATIONS, permutation -> {
      DrawSequence draws = RandomStream.of(seed, "exchanged-targets").sequence(0, permutation);
      double[] permuted = exchanges.drawn(draws);
      correlations[permutation] = Correlations.pearson(Correlations.ranks(permuted), weightRanks);
      double[] ofBins = means(synapses.weights, bins(permuted, edges));
      for (int bin = 0; bin < BINS; bin++) {
        means[bin][permutation] = ofBins[bin];
      }
    });
    int[] bins = bins(observed, edges);
    double[] weight = means(synapses.weights, bins);
    double[] deviations = Vectors.of(bins.length, i -> synapses.weights[i] - weight[bins[i]]);
    DoubleSummaryStatistics[] squares = inBins(Vectors.of(bins.length, i -> deviations[i] * deviations[i]), bins);
    double[] error = Vectors.of(BINS, bin -> Math.sqrt(squares[bin].getSum() / (squares[bin].getCount() - 1.0) / squares[bin].getCount()));
    return new WeightSimilarity(
        synapses.weights.length, means(observed, bins), weight, error, Arrays.stream(means).map(Range::of).toArray(Range[]::new),
        Correlations.pearson(Correlations.ranks(observed), weightRanks), Range.of(correlations));
  }

  /** The least similarity in each bin but the first. */
  private static double[] edges(double[] similarities) {
    Quantiles quantiles = Quantiles.of(similarities);
    return Vectors.of(BINS - 1, i -> quantiles.at((i + 1.0) / BINS));
  }

  private static int[] bins(double[] similarities, double[] edges) {
    int[] bins = new int[similarities.length];
    for (double edge : edges) {
      for (int i = 0; i < bins.length; i++) {
        bins[i] += similarities[i] >= edge ? 1 : 0;
      }
    }
    return bins;
  }

  private static DoubleSummaryStatistics[] inBins(double[] values, int[] bins) {
    DoubleSummaryStatistics[] inBins = new DoubleSummaryStatistics[BINS];
    Arrays.setAll(inBins, _ -> new DoubleSummaryStatistics());
    for (int i = 0; i < values.length; i++) {
      inBins[bins[i]].accept(values[i]);
    }
    return inBins;
  }

  /** The mean in each bin; NaN if it is empty. */
  private static double[] means(double[] values, int[] bins) {
    return Arrays.stream(inBins(values, bins)).mapToDouble(bin -> bin.getSum() / bin.getCount()).toArray();
  }

  /** Synapses between neurons with targets. */
  private record Synapses(int[] from, int[] onto, double[] weights) {
    static Synapses of(SynapseTable table, TargetShapes targets, IntPredicate sources) {
      IntStream.Builder builder = IntStream.builder();
      IntStream.Builder neurons = IntStream.builder();
      int neuronCount = table.rows().size();
      for (int neuron = 0; neuron < neuronCount; neuron++) {
        for (int synapse = table.begin(neuron); targets.has(neuron) && synapse < table.end(neuron); synapse++) {
          int source = table.partners()[synapse];
          if (source < neuronCount && targets.has(source) && sources.test(source)) {
            builder.add(synapse);
            neurons.add(neuron);
          }
        }
      }
      int[] all = builder.build().toArray();
      int[] onto = neurons.build().toArray();
      int[] chosen = Vectors.evenlySpaced(all.length, MAX_SYNAPSES);
      return new Synapses(
          IntStream.of(chosen).map(i -> table.partners()[all[i]]).toArray(),
          Vectors.select(onto, chosen),
          IntStream.of(chosen).mapToDouble(i -> table.weights().get(all[i])).toArray());
    }
  }

  /**
   * The similarities that exchanges can give the synapses. The presynaptic neurons, in the order of their rates, form groups of
   * {@value #EXCHANGING}, so there are fewer of these similarities than all permutations would compute.
   *
   * @param places the place of the presynaptic neuron of each synapse in this order
   * @param possible for each synapse, its similarity with the target of each neuron in that group
   */
  private record Exchanges(int sources, int[] places, double[][] possible) {
    static Exchanges of(Synapses synapses, TargetShapes targets, int[] byRate, int neurons) {
      int[] placeOf = new int[neurons];
      for (int place = 0; place < byRate.length; place++) {
        placeOf[byRate[place]] = place;
      }
      int[] places = Vectors.select(placeOf, synapses.from);
      double[][] possible = new double[places.length][];
      Parallel.forEach(places.length, synapse -> {
        int first = places[synapse] / EXCHANGING * EXCHANGING;
        int[] group = Arrays.copyOfRange(byRate, first, Math.min(first + EXCHANGING, byRate.length));
        possible[synapse] = targets.similarities(synapses.onto[synapse], group);
      });
      return new Exchanges(byRate.length, places, possible);
    }

    /** The similarity of each synapse if all neurons keep their targets. */
    double[] unchanged() {
      return Vectors.of(places.length, synapse -> possible[synapse][places[synapse] % EXCHANGING]);
    }

    /** The same after a random permutation of the targets in each group. */
    double[] drawn(DrawSequence draws) {
      int[] partner = new int[sources];
      for (int first = 0; first < sources; first += EXCHANGING) {
        int[] order = draws.nextPermutation(Math.min(EXCHANGING, sources - first));
        System.arraycopy(order, 0, partner, first, order.length);
      }
      double[] similarities = new double[places.length];
      for (int synapse = 0; synapse < places.length; synapse++) {
        similarities[synapse] = possible[synapse][partner[places[synapse]]];
      }
      return similarities;
    }
  }
}

package io.entrain.analysis;

import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.network.SynapseTable;
import io.entrain.random.DrawSequence;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import java.util.Comparator;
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
    int[] unchanged = IntStream.range(0, table.rows().size()).toArray();
    double[] observed = synapses.similarities(targets, unchanged);
    double[] edges = edges(observed);
    double[] weightRanks = Correlations.ranks(synapses.weights);
    int[] exchanging =
        IntStream.of(unchanged).filter(neuron -> sources.test(neuron) && targets.has(neuron)).boxed()
            .sorted(Comparator.comparingDouble(neuron -> rates[neuron])).mapToInt(Integer::intValue).toArray();
    double[][] means = new double[BINS][PERMUTATIONS];
    double[] correlations = new double[PERMUTATIONS];
    Parallel.forEach(PERMUTATIONS, permutation -> {
      DrawSequence draws = RandomStream.of(seed, "exchanged-targets").sequence(0, permutation);
      double[] permuted = synapses.similarities(targets, exchanged(unchanged, exchanging, draws));
      correlations[permutation] = Correlations.pearson(Correlations.ranks(permuted), weightRanks);
      for (int bin = 0; bin < BINS; bin++) {
        means[bin][permutation] = mean(synapses.weights, inBin(permuted, edges, bin));
      }
    });
    double[] similarity = new double[BINS];
    double[] weight = new double[BINS];
    double[] error = new double[BINS];
    for (int bin = 0; bin < BINS; bin++) {
      int[] inside = inBin(observed, edges, bin);
      similarity[bin] = mean(observed, inside);
      weight[bin] = mean(synapses.weights, inside);
      double centre = weight[bin];
      double squares = IntStream.of(inside).mapToDouble(i -> synapses.weights[i] - centre).map(d -> d * d).sum();
      error[bin] = Math.sqrt(squares / (inside.length - 1.0) / inside.length);
    }
    return new WeightSimilarity(
        synapses.weights.length, similarity, weight, error, Arrays.stream(means).map(Range::of).toArray(Range[]::new),
        Correlations.pearson(Correlations.ranks(observed), weightRanks), Range.of(correlations));
  }

  /** The neuron whose target each neuron has after those with neighbouring rates have exchanged theirs. */
  private static int[] exchanged(int[] unchanged, int[] byRate, DrawSequence draws) {
    int[] targetOf = unchanged.clone();
    for (int first = 0; first < byRate.length; first += EXCHANGING) {
      int count = Math.min(EXCHANGING, byRate.length - first);
      int[] order = draws.nextPermutation(count);
      for (int i = 0; i < count; i++) {
        targetOf[byRate[first + i]] = unchanged[byRate[first + order[i]]];
      }
    }
    return targetOf;
  }

  private static double[] edges(double[] similarities) {
    Quantiles quantiles = Quantiles.of(similarities);
    double[] edges = new double[BINS + 1];
    Arrays.setAll(edges, i -> i == 0 ? Double.NEGATIVE_INFINITY : i == BINS ? Double.POSITIVE_INFINITY : quantiles.at((double) i / BINS));
    return edges;
  }

  private static int[] inBin(double[] values, double[] edges, int bin) {
    return IntStream.range(0, values.length).filter(i -> values[i] >= edges[bin] && values[i] < edges[bin + 1]).toArray();
  }

  private static double mean(double[] values, int[] chosen) {
    return IntStream.of(chosen).mapToDouble(i -> values[i]).average().orElse(Double.NaN);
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
          IntStream.of(chosen).map(i -> onto[i]).toArray(),
          IntStream.of(chosen).mapToDouble(i -> table.weights().get(all[i])).toArray());
    }

    /** {@code targetOf}: the neuron whose target each presynaptic neuron has. */
    double[] similarities(TargetShapes targets, int[] targetOf) {
      return IntStream.range(0, from.length).mapToDouble(i -> targets.similarity(targetOf[from[i]], onto[i])).toArray();
    }
  }
}

package io.entrain.recordings;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.BitSets;
import io.entrain.engine.linalg.Vectors;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Which trials share activity, because their windows overlap. Such trials must not judge each other, and are no independent samples.
 *
 * @param order all trials, in order of time
 * @param neighbours for each trial, the others whose windows overlap its own
 */
public record TrialOverlap(int[] order, List<List<Neighbour>> neighbours) {
  /** How much windows may overlap because of rounding, s. */
  public static final double ROUNDING_S = 1e-6;

  /**
   * A trial that overlaps another one.
   *
   * @param lagS by how much its window begins later; negative if it begins earlier
   * @param share the fraction of the window that both have in common
   */
  public record Neighbour(int trial, double lagS, double share) {}

  /** The windows of the trials of one session, s. A trial whose times are NaN overlaps no other. */
  public static TrialOverlap of(double[] fromS, double[] toS) {
    int[] order = Indices.sortedBy(Indices.all(fromS.length), trial -> fromS[trial]);
    List<List<Neighbour>> neighbours = withoutNeighbours(order.length);
    for (int i = 0; i < order.length; i++) {
      int earlier = order[i];
      for (int j = i + 1; j < order.length && fromS[order[j]] < toS[earlier] - ROUNDING_S; j++) {
        int later = order[j];
        double lagS = fromS[later] - fromS[earlier];
        double share = 1 - lagS / (toS[earlier] - fromS[earlier]);
        neighbours.get(earlier).add(new Neighbour(later, lagS, share));
        neighbours.get(later).add(new Neighbour(earlier, -lagS, share));
      }
    }
    return new TrialOverlap(order, neighbours);
  }

  /**
   * Windows of one length. A trial that joins several sessions overlaps another if it does so in any of them.
   *
   * @param startsS for each trial, the beginning of its window on the clock of each session; NaN or missing where it is not known
   */
  public static TrialOverlap of(List<double[]> startsS, double lengthS) {
    int trials = startsS.size();
    List<List<Neighbour>> neighbours = withoutNeighbours(trials);
    double[] ranks = new double[trials];
    int[] clocks = new int[trials];
    for (int session : Indices.all(startsS.stream().mapToInt(starts -> starts.length).max().orElse(0))) {
      double[] fromS = startsS.stream().mapToDouble(starts -> session < starts.length ? starts[session] : Double.NaN).toArray();
      TrialOverlap own = of(fromS, Vectors.of(trials, trial -> fromS[trial] + lengthS));
      for (int rank = 0; rank < trials && !Double.isNaN(fromS[own.order[rank]]); rank++) {
        int trial = own.order[rank];
        neighbours.get(trial).addAll(own.neighbours.get(trial));
        ranks[trial] += rank;
        clocks[trial]++;
      }
    }
    return new TrialOverlap(Indices.sortedBy(Indices.all(trials), trial -> ranks[trial] / clocks[trial]), neighbours);
  }

  private static List<List<Neighbour>> withoutNeighbours(int trials) {
    return Stream.<List<Neighbour>>generate(ArrayList::new).limit(trials).toList();
  }

  /** The trials of several sessions, one session after the other. */
  public static TrialOverlap concatenate(List<TrialOverlap> sessions) {
    IntStream.Builder order = IntStream.builder();
    List<List<Neighbour>> neighbours = new ArrayList<>();
    for (TrialOverlap session : sessions) {
      int first = neighbours.size();
      Arrays.stream(session.order).forEach(trial -> order.add(first + trial));
      for (List<Neighbour> own : session.neighbours) {
        neighbours.add(own.stream().map(other -> new Neighbour(first + other.trial, other.lagS, other.share)).toList());
      }
    }
    return new TrialOverlap(order.build().toArray(), neighbours);
  }

  public int trials() {
    return order.length;
  }

  /** The other trials that overlap this one. */
  IntStream overlapping(int trial) {
    return neighbours.get(trial).stream().mapToInt(Neighbour::trial).distinct();
  }

  /** The fraction of their window that two trials have in common. */
  public double share(int one, int other) {
    return neighbours.get(one).stream().filter(each -> each.trial == other).mapToDouble(Neighbour::share).max().orElse(0);
  }

  /** In how many of these trials of one session a spike of one of them lies, on average; 1 if none overlap. */
  public double repetitions(int[] trials) {
    BitSet chosen = BitSets.of(Arrays.stream(trials));
    double shared = chosen.stream().boxed().flatMap(trial -> neighbours.get(trial).stream()).filter(other -> chosen.get(other.trial))
        .mapToDouble(Neighbour::share).sum();
    return 1 + shared / Math.max(1, trials.length);
  }

  /**
   * The variance of a sum over the trials. It includes the covariances of those that overlap, but is at least that of independent ones.
   *
   * @param terms the deviation of each trial from the mean, scaled so that their squares add up to the variance of independent trials
   */
  public double varianceOfSum(double[] terms) {
    double ifIndependent = Vectors.dot(terms, terms);
    double products = 0;
    double pairs = 0;
    for (int trial = 0; trial < terms.length; trial++) {
      for (int other : overlapping(trial).toArray()) {
        products += terms[trial] * terms[other];
        pairs++;
      }
    }
    // The products of all deviations add up to 0, so the sum lacks as large a fraction as it has of all pairs.
    double allPairs = terms.length * (terms.length - 1.0);
    return pairs < allPairs
        ? Math.max(ifIndependent, (ifIndependent + products) / (1 - pairs / allPairs))
        : ifIndependent * repetitions(order);
  }
}

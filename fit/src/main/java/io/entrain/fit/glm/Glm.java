package io.entrain.fit.glm;

import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.parallel.Parallel;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SignalFeatures;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A Poisson regression of all sessions on given features, with cross-validated penalties. It holds their predictors, which are large. */
final class Glm {
  /** A filter, a lead or the copies beside a filter are used only if they add this share to what is explained. */
  static final double MIN_SHARE = 0.03;

  /** The expected count in a part of a bin is that of the mean rate, times the exponential of the drive. */
  private record Exponential(double[] means, int parts) implements PoissonRegression.Link {
    @Override
    public double expected(int unit, double drive) {
      return means[unit] / parts * StrictMath.exp(drive);
    }

    @Override
    public double logSlope(int unit, double drive) {
      return 1;
    }

    @Override
    public double strength(int unit) {
      return means[unit];
    }
  }

  final SignalCode code;
  final BinSampling sampling;

  /** The training trials of each session. */
  final List<List<SignalTrial>> trials;
  final List<SessionSamples> sessions;

  /** The weights of each session and tile. A regression that loses a comparison never needs them. */
  final Lazy<List<List<double[]>>> weights;

  /** Whether each signal has copies that are read ahead. */
  final boolean[] ahead;

  /** Whether the fine tuning curves of the time series add to what the signals explain. */
  final Lazy<Boolean> needsFineTuning;

  /** The sum of squares of the standardised counts that is explained in cross-validation. */
  final double explained;

  /** The penalty of each feature. */
  final double[] featurePenalties;

  /** {@code trials} and {@code neurons}: those of each session. */
  Glm(SignalCode code, List<List<SignalTrial>> trials, List<int[]> neurons) {
    this.code = code;
    this.trials = trials;
    sampling = BinSampling.divided(code, trials.stream().flatMap(List::stream).toList());
    sessions = IntStream.range(0, trials.size()).mapToObj(i -> new SessionSamples(code, sampling, trials.get(i), neurons.get(i))).toList();
    PenaltySearch search = new PenaltySearch(code, sessions);
    double[] penalties = search.search();
    explained = search.validate(penalties).explained();
    ahead = new boolean[code.layout().signals().size()];
    if (code.features().stream().anyMatch(each -> each.aheadS() > 0)) {
      chooseAhead(search, penalties);
    }
    needsFineTuning = new Lazy<>(
        () -> code.features().stream().anyMatch(FeatureChoice::isFineTuning)
            && lostWithout(search, penalties, FeatureChoice::isFineTuning)
                > MIN_SHARE * lostWithout(search, penalties, each -> each.signal() >= 0));
    featurePenalties = search.ofFeatures(without(penalties, this::isLeftOut));
    weights = new Lazy<>(() -> sessions.stream().map(this::solve).toList());
  }

  /** A regression of the same trials on other features. */
  Glm refitted(SignalCode other) {
    return new Glm(other, trials, sessions.stream().map(session -> session.neurons).toList());
  }

  private void chooseAhead(PenaltySearch search, double[] penalties) {
    double bySignals = lostWithout(search, penalties, each -> each.signal() >= 0);
    code.features().stream().filter(each -> each.aheadS() > 0).mapToInt(SignalFeatures::signal).distinct().forEach(signal -> {
      double added = lostWithout(search, penalties, each -> each.signal() == signal && each.aheadS() > 0);
      ahead[signal] = bySignals > MIN_SHARE * Math.abs(explained) && added > MIN_SHARE * bySignals;
    });
  }

  private double lostWithout(PenaltySearch search, double[] penalties, Predicate<SignalFeatures> excluded) {
    return explained - search.validate(without(penalties, excluded)).explained();
  }

  private double[] without(double[] penalties, Predicate<SignalFeatures> excluded) {
    return Vectors.of(penalties.length, set -> excluded.test(code.features().get(set)) ? PenaltySearch.EXCLUDED : penalties[set]);
  }

  /** The numbers of the features in some sets. */
  int[] indices(Predicate<SignalFeatures> chosen) {
    List<SignalFeatures> sets = code.features().stream().flatMap(each -> Collections.nCopies(each.size(), each).stream()).toList();
    return Indices.where(sets.size(), i -> chosen.test(sets.get(i)));
  }

  boolean isLeftOut(SignalFeatures features) {
    return features.aheadS() > 0 && !ahead[features.signal()];
  }

  private List<double[]> solve(SessionSamples session) {
    Predictors inverse = Predictors.inverse(session.gram, featurePenalties);
    return Parallel.map(session.means.size(), tile -> {
      List<PoissonRegression.Block> blocks = session.blocks.stream()
          .map(block -> new PoissonRegression.Block(block.predictors(), block.transposed(), session.counts(block, tile))).toList();
      Exponential link = new Exponential(session.means.get(tile), sampling.parts());
      return new PoissonRegression(blocks, link, featurePenalties, new double[session.size * TILE]).solve(inverse);
    });
  }

  /** The expected counts of the units of a tile in the bins of a block. */
  double[] expected(SessionSamples.Block block, double[] means, double[] ofTile) {
    Exponential link = new Exponential(means, sampling.parts());
    double[] ofParts = block.predictors().times(ofTile);
    Arrays.setAll(ofParts, i -> link.expected(i % TILE, ofParts[i]));
    return BinSampling.sums(ofParts, sampling.parts());
  }

  /** The counts of a block minus their expectations, over the root of the mean count, by tile; 0 where a unit was not observed. */
  List<double[]> residuals(int session, SessionSamples.Block block) {
    return byTile(session, block, (count, expected, mean) -> (count - expected) / Math.sqrt(mean));
  }

  /** The log-likelihood of the training trials above that of the mean rates, minus the effective number of weights, as in Akaike's AIC. */
  double nats() {
    Term nats = (count, expected, mean) -> (count == 0 ? 0 : count * StrictMath.log(expected / mean)) - expected + mean;
    return IntStream.range(0, sessions.size()).boxed()
        .flatMap(session -> sessions.get(session).blocks.stream().flatMap(block -> byTile(session, block, nats).stream()))
        .mapToDouble(Vectors::sum).sum() - effectiveWeights();
  }

  /** The degrees of freedom that the penalties leave to all units together. */
  double effectiveWeights() {
    return sessions.stream().mapToDouble(this::effectiveWeights).sum();
  }

  private double effectiveWeights(SessionSamples session) {
    Predictors inverse = Predictors.inverse(session.gram, featurePenalties);
    return session.neurons.length * Vectors.sum(Vectors.of(session.size, i -> 1 - featurePenalties[i] * inverse.diagonal(i)));
  }

  /** A function of the count of a unit in a bin, its expectation, and the mean count of the unit. */
  private interface Term {
    double of(double count, double expected, double mean);
  }

  private List<double[]> byTile(int session, SessionSamples.Block block, Term term) {
    SessionSamples samples = sessions.get(session);
    List<double[]> ofSession = weights.get().get(session);
    return Parallel.map(samples.means.size(), tile -> {
      double[] means = samples.means.get(tile);
      double[] expected = expected(block, means, ofSession.get(tile));
      double[] counts = samples.counts(block, tile);
      return Vectors.of(counts.length, i -> Double.isNaN(counts[i]) ? 0 : term.of(counts[i], expected[i], means[i % TILE]));
    });
  }
}

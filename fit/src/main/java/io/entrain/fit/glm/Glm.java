package io.entrain.fit.glm;

import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SignalFeatures;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A Poisson regression of all sessions on given features, with cross-validated penalties. It holds their predictors, which are large. */
final class Glm {
  /** A signal is read ahead only if that adds this share to what all signals explain. */
  private static final double MIN_SHARE_AHEAD = 0.03;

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
  final List<SessionSamples> sessions;

  /** The weights of each session and tile. */
  final List<List<double[]>> weights;

  /** Whether each signal has copies that are read ahead. */
  final boolean[] ahead;

  /** The sum of squares of the standardised counts that is explained in cross-validation. */
  final double explained;

  /** {@code trials} and {@code neurons}: those of each session. */
  Glm(SignalCode code, List<List<SignalTrial>> trials, List<int[]> neurons) {
    this.code = code;
    sampling = BinSampling.divided(code, trials.stream().flatMap(List::stream).toList());
    sessions = IntStream.range(0, trials.size()).mapToObj(i -> new SessionSamples(code, sampling, trials.get(i), neurons.get(i))).toList();
    PenaltySearch search = new PenaltySearch(code, sessions);
    double[] penalties = search.search();
    explained = search.validate(penalties).explained();
    ahead = new boolean[code.layout().signals().size()];
    if (code.features().stream().anyMatch(each -> each.aheadS() > 0)) {
      chooseAhead(search, penalties);
    }
    double[] chosen = search.ofFeatures(without(penalties, this::isLeftOut));
    weights = sessions.stream().map(session -> solve(session, chosen)).toList();
  }

  private void chooseAhead(PenaltySearch search, double[] penalties) {
    double bySignals = explained - search.validate(without(penalties, each -> each.signal() >= 0)).explained();
    code.features().stream().filter(each -> each.aheadS() > 0).mapToInt(SignalFeatures::signal).distinct().forEach(signal -> {
      double added = explained - search.validate(without(penalties, each -> each.signal() == signal && each.aheadS() > 0)).explained();
      ahead[signal] = bySignals > MIN_SHARE_AHEAD * Math.abs(explained) && added > MIN_SHARE_AHEAD * bySignals;
    });
  }

  private double[] without(double[] penalties, Predicate<SignalFeatures> excluded) {
    return Vectors.of(penalties.length, set -> excluded.test(code.features().get(set)) ? PenaltySearch.EXCLUDED : penalties[set]);
  }

  boolean isLeftOut(SignalFeatures features) {
    return features.aheadS() > 0 && !ahead[features.signal()];
  }

  private List<double[]> solve(SessionSamples session, double[] penalties) {
    Predictors inverse = Predictors.inverse(session.gram, penalties);
    return Parallel.map(session.means.size(), tile -> {
      List<PoissonRegression.Block> blocks = session.blocks.stream()
          .map(block -> new PoissonRegression.Block(block.predictors(), block.transposed(), session.counts(block, tile))).toList();
      Exponential link = new Exponential(session.means.get(tile), sampling.parts());
      return new PoissonRegression(blocks, link, penalties, new double[session.size * TILE]).solve(inverse);
    });
  }

  /** The counts of a block minus their expectations, over the root of the mean count, by tile; 0 where a unit was not observed. */
  List<double[]> residuals(int session, SessionSamples.Block block) {
    SessionSamples samples = sessions.get(session);
    return Parallel.map(samples.means.size(), tile -> {
      Exponential link = new Exponential(samples.means.get(tile), sampling.parts());
      double[] ofParts = block.predictors().times(weights.get(session).get(tile));
      Arrays.setAll(ofParts, i -> link.expected(i % TILE, ofParts[i]));
      double[] expected = BinSampling.sums(ofParts, sampling.parts());
      double[] counts = samples.counts(block, tile);
      return Vectors.of(counts.length, i -> Double.isNaN(counts[i]) ? 0 : (counts[i] - expected[i]) / Math.sqrt(link.means[i % TILE]));
    });
  }
}

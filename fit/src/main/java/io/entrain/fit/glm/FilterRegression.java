package io.entrain.fit.glm;

import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.TrialSignals;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SignalFeatures;
import io.entrain.training.experiment.SignalFeatures.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Regresses the partial residuals of the units of one session on cosines over all lags of one or two channels. A partial residual z is
 * what these channels add to the log rate in the GLM, plus the relative error of the GLM. So it does not matter how the GLM has divided a
 * response among its tuning curves, delayed copies and filters, nor which lags it has left out.
 *
 * <p>The weights of the GLM itself would be poor filters: all units share their lags and penalties, so each unit has noise where another
 * one responds. The delayed copies of a slow signal give a comb, and a tuning curve gives a spike at lag 0.
 */
final class FilterRegression {
  /** The noise is measured between at most so many groups of consecutive trials. */
  private static final int MAX_GROUPS = 32;

  /** The penalty of predictors that are to be removed entirely. */
  private static final double FREE = 1e-6;

  private final Glm glm;
  private final int session;
  private final List<SessionSamples.Block> blocks;
  private final SignalCode cosines;

  /** What is removed from the cosines and from z, by block: the time, the events before the last lag, and a constant. */
  private final List<Predictors> others;
  private final List<Predictors> othersTransposed;
  private final Predictors inverse;

  /** The cosines without the others, transposed, by block. */
  private final List<Predictors> transposed;

  FilterRegression(Glm glm, int session, SignalCode cosines) {
    this.glm = glm;
    this.session = session;
    this.cosines = cosines;
    blocks = glm.sessions.get(session).blocks;
    BinSampling sampling = BinSampling.whole(cosines);
    SignalCode time = glm.code.select(each -> each.kind() == Kind.TIME);
    SignalCode code = time.plus(glm.code.select(each -> isOwn(each) && each.kind() == Kind.HISTORY && each.conditions() == 1).features());
    others = Parallel.map(
        blocks, block -> Predictors.withConstant(sampling.encode(code, block.trials().stream().map(this::delayed).toList())));
    othersTransposed = Parallel.map(others, Predictors::transposed);
    double[] ofTime = Vectors.select(glm.featurePenalties, glm.indices(each -> each.kind() == Kind.TIME));
    inverse = Predictors.inverse(
        Predictors.gram(othersTransposed, code.size() + 1), Vectors.of(code.size() + 1, i -> i < ofTime.length ? ofTime[i] : FREE));
    List<double[][]> rows = Parallel.map(blocks, block -> sampling.encode(cosines, block.trials()));
    Parallel.forEach(Math.ceilDiv(cosines.size(), TILE), tile -> removeOthers(rows, tile * TILE));
    transposed = Parallel.map(rows, own -> Predictors.of(own).transposed());
  }

  private boolean isOwn(SignalFeatures features) {
    return features.kind() != Kind.SQUARE_FILTER
        && cosines.features().stream().anyMatch(each -> features.columns().contains(each.columns().getFirst()));
  }

  /** The trial with all signals later by the last lag. */
  private SignalTrial delayed(SignalTrial trial) {
    float[] values = new float[trial.signals().values().length];
    int shift = SignalLayout.MARGIN * cosines.layout().width();
    System.arraycopy(trial.signals().values(), 0, values, shift, values.length - shift);
    return new SignalTrial(trial.row(), new TrialSignals.Trial(values), trial.spikes());
  }

  /** Changes the columns of one tile in the rows of each block. */
  private void removeOthers(List<double[][]> rows, int first) {
    int width = Math.min(TILE, cosines.size() - first);
    List<double[]> tiles = withoutOthers(
        rows.stream().map(own -> Vectors.of(own.length * TILE, i -> i % TILE < width ? own[i / TILE][first + i % TILE] : 0)).toList());
    for (int block = 0; block < rows.size(); block++) {
      for (int row = 0; row < rows.get(block).length; row++) {
        System.arraycopy(tiles.get(block), row * TILE, rows.get(block)[row], first, width);
      }
    }
  }

  /** The residuals of a ridge regression on the others, from a tile for each block. */
  private List<double[]> withoutOthers(List<double[]> tiles) {
    double[] products = othersTransposed.getFirst().times(tiles.getFirst());
    IntStream.range(1, tiles.size()).forEach(block -> othersTransposed.get(block).addProduct(tiles.get(block), products));
    double[] weights = inverse.times(products);
    return IntStream.range(0, tiles.size()).mapToObj(block -> Vectors.difference(tiles.get(block), others.get(block).times(weights)))
        .toList();
  }

  /** The weights of the cosines for each unit of the session. */
  List<double[]> weights() {
    Lobes lobes = new Lobes(
        cosines.features().getFirst().filter().orElseThrow(),
        groups(group -> Predictors.gram(members(group).mapToObj(transposed::get).toList(), cosines.size())));
    return Parallel.map(glm.sessions.get(session).means.size(), tile -> weights(lobes, tile)).stream().flatMap(List::stream).toList();
  }

  private List<double[]> weights(Lobes lobes, int tile) {
    double[] variances = new double[TILE];
    List<double[]> residuals = withoutOthers(partialResiduals(tile, variances));
    List<double[]> products = groups(group -> {
      double[] sums = new double[cosines.size() * TILE];
      members(group).forEach(block -> transposed.get(block).addProduct(residuals.get(block), sums));
      return sums;
    });
    return IntStream.range(0, Math.min(TILE, glm.sessions.get(session).neurons.length - tile * TILE)).mapToObj(
        unit -> lobes.fit(products.stream().map(sums -> Vectors.of(cosines.size(), i -> sums[i * TILE + unit])).toList(), variances[unit]))
        .toList();
  }

  /**
   * A tile of z for each block. An error is relative to the expected count, as in a step of Newton's method, but at least to the mean one.
   * The errors of a unit count the more, the fewer bins have observed it. The variance of their noise is put in {@code variances}.
   */
  private List<double[]> partialResiduals(int tile, double[] variances) {
    SessionSamples samples = glm.sessions.get(session);
    double[] means = samples.means.get(tile);
    List<double[]> counts = blocks.stream().map(block -> samples.counts(block, tile)).toList();
    double[] observed = new double[TILE];
    counts.forEach(own -> IntStream.range(0, own.length).filter(i -> !Double.isNaN(own[i])).forEach(i -> observed[i % TILE]++));
    double bins = counts.stream().mapToDouble(own -> own.length).sum() / TILE;
    // The errors of a silent unit are all near 0, so each unit is given those of one more spike.
    Arrays.setAll(variances, unit -> 1 / (means[unit] * means[unit] * bins));
    double[] all = glm.weights.get().get(session).get(tile);
    double[] own = new double[all.length];
    Arrays.stream(glm.indices(this::isOwn)).forEach(i -> System.arraycopy(all, i * TILE, own, i * TILE, TILE));
    int parts = glm.sampling.parts();
    return IntStream.range(0, blocks.size()).mapToObj(block -> {
      double[] z = Vectors.divided(BinSampling.sums(blocks.get(block).predictors().times(own), parts), parts);
      double[] expected = glm.expected(blocks.get(block), means, all);
      for (int i = 0; i < z.length; i++) {
        int unit = i % TILE;
        double error = Double.isNaN(counts.get(block)[i]) ? 0 : (counts.get(block)[i] - expected[i]) * bins / observed[unit];
        z[i] += error / Math.max(expected[i], means[unit]);
        variances[unit] += error * error / (means[unit] * means[unit] * bins);
      }
      return z;
    }).toList();
  }

  private <T> List<T> groups(IntFunction<T> ofGroup) {
    return IntStream.range(0, Math.min(MAX_GROUPS, blocks.size())).mapToObj(ofGroup).toList();
  }

  private IntStream members(int group) {
    int groups = Math.min(MAX_GROUPS, blocks.size());
    return IntStream.range(group * blocks.size() / groups, (group + 1) * blocks.size() / groups);
  }
}

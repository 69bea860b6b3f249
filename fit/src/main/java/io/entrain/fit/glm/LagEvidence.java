package io.entrain.fit.glm;

import static io.entrain.fit.glm.Glm.MIN_SHARE;
import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.engine.linalg.Vectors;
import io.entrain.training.experiment.Lags;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.decomposition.TriangularSolver_DDRM;
import org.ejml.dense.row.decomposition.chol.CholeskyDecompositionInner_DDRM;

/**
 * How much a filter of one signal would explain of the residuals of a GLM, for each range of lags. The residuals are projected on
 * orthonormal combinations of the cosines in the range, which gives a and b in the two halves of the training trials. The sum of 4 a b is
 * the explained sum of squares without the bias of noise, and the differences a - b tell how large this noise is.
 */
final class LagEvidence {
  /** What a filter explains counts only beyond so many standard errors, because the best of many ranges is taken. */
  private static final double STANDARD_ERRORS = 5;

  /** The ranges begin at multiples of about so many steps, and are widened by at least as many for the weak tails of a response. */
  private static final int RESOLUTION = 4;

  /**
   * A ridge penalty, relative to the sum of the squared differences of neighbouring cosines. Without it, large weights that cancel would
   * extrapolate a smooth signal, and a range would get the credit for a response beside it.
   */
  private static final double RIDGE = 0.1;

  /** A further penalty, relative to the sums of squares, for a channel that is constant in a session. */
  private static final double MIN_RIDGE = 1e-9;

  /** The sums of one channel in one session. The last predictor is a constant, and those before it are the cosines. */
  static final class Sums {
    private final double[][] gram;

    /** The products of the predictors with the residuals, {@code [half][tile]}. */
    private final double[][][] products;
    private final int units;

    Sums(int cosines, int units) {
      this.units = units;
      gram = new double[cosines + 1][cosines + 1];
      products = new double[2][Math.ceilDiv(units, TILE)][(cosines + 1) * TILE];
    }

    /** Adds some rows of a block of bins. {@code cosines}: their values in each bin. {@code residuals}: by tile. */
    void add(int half, double[][] cosines, List<double[]> residuals, int[] rows) {
      if (rows.length == 0) {
        return;
      }
      Predictors transposed = Predictors.withConstant(Arrays.stream(rows).mapToObj(row -> cosines[row]).toArray(double[][]::new))
          .transposed();
      double[][] own = Predictors.gram(List.of(transposed), gram.length);
      IntStream.range(0, gram.length).forEach(row -> Vectors.addScaled(gram[row], own[row], 1));
      int[] entries = Arrays.stream(rows).flatMap(row -> IntStream.range(row * TILE, (row + 1) * TILE)).toArray();
      IntStream.range(0, residuals.size())
          .forEach(tile -> transposed.addProduct(Vectors.select(residuals.get(tile), entries), products[half][tile]));
    }

    boolean isEmpty() {
      return gram[gram.length - 1][gram.length - 1] == 0;
    }

    /** The projections a and b, {@code [predictor][half * units + unit]}, after Gram-Schmidt of some predictors in their order. */
    private DMatrixRMaj projections(int[] order) {
      DMatrixRMaj factor = new DMatrixRMaj(Arrays.stream(order).mapToObj(row -> Vectors.select(gram[row], order)).toArray(double[][]::new));
      DMatrixRMaj projections = new DMatrixRMaj(order.length, 2 * units);
      int constant = gram.length - 1;
      double differences = Vectors.mean(Vectors.of(constant - 1, i -> gram[i][i] + gram[i + 1][i + 1] - 2 * gram[i][i + 1]));
      double least = MIN_RIDGE * (gram[constant][constant] + gram[0][0] + 1);
      for (int row = 0; row < order.length; row++) {
        factor.add(row, row, least + (order[row] == constant ? 0 : RIDGE * differences));
        for (int column = 0; column < 2 * units; column++) {
          int unit = column % units;
          projections.set(row, column, products[column / units][unit / TILE][order[row] * TILE + unit % TILE]);
        }
      }
      if (!new CholeskyDecompositionInner_DDRM(true).decompose(factor)) {
        throw new IllegalStateException("a ridge penalty makes a matrix positive definite");
      }
      TriangularSolver_DDRM.solveL(factor.data, projections.data, order.length, 2 * units);
      return projections;
    }
  }

  /**
   * The cosines from {@code first} to {@code last}.
   *
   * @param noise the mean of (a - b)^2, and at least that of Poisson counts
   * @param terms the number of products a b for each cosine
   */
  private record Range(int first, int last, double explained, double noise, int terms) {
    /** What so many cosines may explain by chance. */
    double byChance(int cosines) {
      return STANDARD_ERRORS * 2 * noise * Math.sqrt((double) cosines * terms);
    }

    double certain() {
      return explained - byChance(last - first + 1);
    }
  }

  private final Lags lags;
  private final List<Sums> sums;

  /** {@code lags}: those of the cosines, one of which has its peak at 0. {@code sums}: those of all channels and sessions. */
  LagEvidence(Lags lags, List<Sums> sums) {
    this.lags = lags;
    this.sums = sums;
  }

  /** The lags that a filter needs; empty if it would add too little to the sum of squares that the GLM has {@code explained}. */
  Optional<Lags> choose(double explained) {
    int present = -lags.first() / lags.spacing();
    int stride = Math.ceilDiv(RESOLUTION, lags.spacing());
    List<Range> ranges = IntStream.range(0, lags.size()).filter(first -> (first - present) % stride == 0).boxed().flatMap(this::ranges)
        .filter(range -> range.certain() > MIN_SHARE * Math.abs(explained)).toList();
    Comparator<Range> byCertainty = Comparator.comparingDouble(Range::certain);
    Optional<Range> delays = ranges.stream().filter(range -> range.first >= present).max(byCertainty);
    double byDelays = delays.map(Range::explained).orElse(0.0);
    Optional<Range> withLead = ranges.stream().max(byCertainty).filter(range -> range.first < present).filter(
        range -> range.explained - byDelays > MIN_SHARE * (Math.abs(explained) + byDelays)
            + range.byChance(Math.min(present, range.last + 1) - range.first));
    return withLead.map(range -> widened(range, lags.first())).or(() -> delays.map(range -> widened(range, 0)));
  }

  private Lags widened(Range range, int earliest) {
    int margin = Math.max(RESOLUTION, 2 * lags.spacing());
    return new Lags(
        Math.max(earliest, lags.peak(range.first) - margin), Math.min(lags.last(), lags.peak(range.last) + margin), lags.spacing());
  }

  /** All ranges that begin with a cosine. */
  private Stream<Range> ranges(int first) {
    int[] order = IntStream.concat(IntStream.of(lags.size()), IntStream.range(first, lags.size())).toArray();
    double[] explained = new double[order.length];
    double[] noise = new double[order.length];
    for (Sums each : sums) {
      DMatrixRMaj projections = each.projections(order);
      for (int row = 1; row < order.length; row++) {
        for (int unit = 0; unit < each.units; unit++) {
          double a = projections.get(row, unit);
          double b = projections.get(row, each.units + unit);
          explained[row] += 4 * a * b;
          noise[row] += (a - b) * (a - b);
        }
      }
    }
    for (int row = 1; row < order.length; row++) {
      explained[row] += explained[row - 1];
      noise[row] += noise[row - 1];
    }
    int terms = sums.stream().mapToInt(each -> each.units).sum();
    return IntStream.range(1, order.length)
        .mapToObj(row -> new Range(first, order[row], explained[row], Math.max(1, noise[row] / row / terms), terms));
  }
}

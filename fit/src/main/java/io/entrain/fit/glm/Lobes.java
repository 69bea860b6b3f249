package io.entrain.fit.glm;

import io.entrain.engine.linalg.Vectors;
import io.entrain.training.experiment.Lags;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Builds the filter of a unit from smooth lobes, and adds one only if it stands out of the noise (orthogonal least squares). A ridge
 * regression would leave noise at all lags, which looks like responses. The data are X'X and X'z of the cosines of one or two channels, in
 * each of some groups of trials.
 *
 * <p>A lobe is a peak, a biphasic lobe or a step. Of lobes that fit about equally well, the widest is taken.
 */
final class Lobes {
  /** A lobe must exceed so many standard errors, because the best of some hundred is taken. */
  private static final double STANDARD_ERRORS = 4.5;

  /** A lobe must also add this share to what the filter explains. Less would only sharpen another lobe, by rings around it. */
  private static final double MIN_SHARE = 0.01;

  private static final int MAX_LOBES = 12;

  /** The standard deviation of the narrowest lobe, in cosines, and the factor from one width to the next. */
  private static final double NARROWEST = 0.4;
  private static final double WIDER = 1.4;

  /** A lobe that is e times as wide may explain so many variances of the noise less. So a lag that the data leave open gets no peak. */
  private static final double WIDTH_BONUS = 2;

  /** A lobe must differ from the others by this share of its sum of squares, or large weights would cancel. */
  private static final double MIN_NEW_SHARE = 0.02;

  /** A lobe with a smaller sum of squares sees nothing but rounding errors, as in a channel that is constant. */
  private static final double MIN_SQUARES = 1e-6;

  /** A lobe that has two phases, or is cut off at one end, must explain so many variances more. So a whole peak wins a tie. */
  private static final double ODD_COST = 4;

  private enum Shape {
    PEAK, BIPHASIC, STEP;

    /** {@code x}: the distance from the centre, in widths. */
    double at(double x) {
      double height = switch (this) {
        case PEAK -> StrictMath.exp(-x * x / 2);
        case BIPHASIC -> x * StrictMath.exp(-x * x / 2);
        case STEP -> (1 + StrictMath.tanh(x)) / 2;
      };
      return Math.abs(height) < 1e-4 ? 0 : height;
    }
  }

  /** The weights of the cosines, their product with X'X, and the sum of the squares of what they predict. */
  private static final class Lobe {
    final double[] weights;
    final double[] product;
    final double squares;
    final double bonus;

    Lobe(double[] weights, double[] product, double bonus) {
      this.weights = weights;
      this.product = product;
      this.bonus = bonus;
      squares = Vectors.dot(weights, product);
    }
  }

  private final List<double[][]> grams;
  private final List<Lobe> candidates = new ArrayList<>();

  /** {@code lags}: those of the cosines of each channel. {@code grams}: X'X of each group of trials. */
  Lobes(Lags lags, List<double[][]> grams) {
    this.grams = grams;
    int size = grams.getFirst().length;
    double[][] gram = IntStream.range(0, size).mapToObj(row -> sum(grams.stream().map(own -> own[row]).toList())).toArray(double[][]::new);
    double middle = (lags.size() - 1) / 2.0;
    DoubleStream.iterate(NARROWEST, width -> width < 3 * lags.size(), width -> width * WIDER).forEach(width -> {
      double stride = Math.max(width / 3, 1.0 / lags.spacing());
      int reach = (int) (middle / stride);
      for (int place = -reach; place <= reach; place++) {
        double centre = middle + place * stride;
        for (Shape shape : Shape.values()) {
          double[] heights = Vectors.of(lags.size(), cosine -> shape.at((cosine - centre) / width));
          double cut = Math.abs(heights[0] - heights[heights.length - 1]);
          add(gram, heights, WIDTH_BONUS * StrictMath.log(width) - (shape == Shape.BIPHASIC ? 1 : cut) * ODD_COST);
        }
      }
    });
  }

  /** Adds a candidate for each channel. */
  private void add(double[][] gram, double[] heights, double bonus) {
    int cosines = heights.length;
    IntStream.range(0, gram.length / cosines).forEach(channel -> {
      double[] weights = Vectors.of(gram.length, i -> i / cosines == channel ? heights[i % cosines] : 0);
      candidates.add(new Lobe(weights, Vectors.combination(gram, weights), bonus));
    });
  }

  private static double[] sum(List<double[]> rows) {
    return Vectors.combination(rows.toArray(double[][]::new), Vectors.of(rows.size(), _ -> 1));
  }

  /** The weights of the cosines for a unit. {@code products}: X'z of each group. {@code variance}: of the noise of z in a bin. */
  double[] fit(List<double[]> products, double variance) {
    Fit fit = new Fit(sum(products), List.of());
    while (fit.lobes.size() < MAX_LOBES) {
      double noise = fit.extended(variance).map(each -> Math.max(variance, each.noiseOfLast(products))).orElse(variance);
      double before = fit.explained;
      Optional<Fit> better = fit.extended(noise).map(each -> each.refined(noise))
          .filter(each -> each.explained - before > Math.max(STANDARD_ERRORS * STANDARD_ERRORS * noise, MIN_SHARE * before));
      if (better.isEmpty()) {
        break;
      }
      fit = better.get();
    }
    return fit.weights;
  }

  /** The least squares of some lobes. */
  private final class Fit {
    private final double[] products;
    private final List<Lobe> lobes;

    /** The lobes after Gram-Schmidt. */
    private final List<Lobe> basis = new ArrayList<>();
    private final double[] weights;

    /** X'z minus X'X times the weights. */
    private final double[] remainder;
    private final double explained;

    Fit(double[] products, List<Lobe> lobes) {
      this.products = products;
      this.lobes = lobes;
      weights = new double[products.length];
      remainder = products.clone();
      for (Lobe lobe : lobes) {
        Lobe direction = orthonormal(lobe);
        double size = Vectors.dot(direction.weights, products);
        Vectors.addScaled(weights, direction.weights, size);
        Vectors.addScaled(remainder, direction.product, -size);
        basis.add(direction);
      }
      explained = Vectors.dot(weights, products);
    }

    private Lobe orthonormal(Lobe lobe) {
      double[] own = lobe.weights.clone();
      double[] product = lobe.product.clone();
      for (Lobe other : basis) {
        double overlap = Vectors.dot(own, other.product);
        Vectors.addScaled(own, other.weights, -overlap);
        Vectors.addScaled(product, other.product, -overlap);
      }
      double norm = Math.sqrt(Vectors.dot(own, product));
      return new Lobe(Vectors.divided(own, norm), Vectors.divided(product, norm), 0);
    }

    /** With the best further lobe, if there is one that differs from the others. */
    Optional<Fit> extended(double noise) {
      List<Lobe> more = new ArrayList<>(lobes);
      more.add(candidates.getFirst());
      double best = Double.NEGATIVE_INFINITY;
      for (Lobe lobe : candidates) {
        double squares = lobe.squares;
        for (Lobe other : basis) {
          double overlap = Vectors.dot(lobe.weights, other.product);
          squares -= overlap * overlap;
        }
        double product = Vectors.dot(lobe.weights, remainder);
        double merit = product * product / squares + lobe.bonus * noise;
        if (squares > Math.max(MIN_SQUARES, MIN_NEW_SHARE * lobe.squares) && merit > best) {
          best = merit;
          more.set(lobes.size(), lobe);
        }
      }
      return best > Double.NEGATIVE_INFINITY ? Optional.of(new Fit(products, more)) : Optional.empty();
    }

    /** Chooses each lobe again, twice in turn, since the first ones had to stand for the later ones too. */
    Fit refined(double noise) {
      Fit fit = this;
      for (int turn = 0; lobes.size() > 1 && turn < 2 * lobes.size(); turn++) {
        fit = new Fit(products, fit.lobes.subList(1, lobes.size())).extended(noise).orElse(fit);
      }
      return fit;
    }

    /** The variance of the size of the last lobe, from the scatter between the groups. It includes bursts and slow changes of a unit. */
    double noiseOfLast(List<double[]> ofGroups) {
      double[] errors = Vectors.of(
          grams.size(), group -> Vectors.dot(
              basis.getLast().weights, Vectors.difference(ofGroups.get(group), Vectors.combination(grams.get(group), weights))));
      return Arrays.stream(errors).map(error -> error * error).sum() * errors.length / (errors.length - 1);
    }
  }
}

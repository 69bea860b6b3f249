package io.entrain.fit.glm;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.recordings.SignalLayout;
import io.entrain.training.experiment.Lags;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SignalFeatures;
import io.entrain.training.experiment.SignalFeatures.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives a signal a temporal filter if the residuals of a GLM follow it. The signal and the bins decide how fine the filter is, and the
 * residuals which lags it spans.
 *
 * <p>A filter, and then its lead, must add 3 % to what is explained, beyond five standard errors. It replaces the delays and leads of its
 * signal, unless these add 3 % to it. Its fine cosines are a quarter of a bin apart, or the lag at which the autocorrelation of the
 * signal's changes falls to half, whichever is longer.
 *
 * <p>The cosines of Pillow et al. (2008) widen with the lag, which would blur a brief response after 240 ms. These are equally wide, and
 * are affordable because a linear test of the residuals first finds their range. The test has a ridge penalty, without which a range of
 * lags extrapolates a smooth signal to a response outside of it.
 */
final class FilterChoice {
  /** A filter has at most so many cosines in a bin. */
  private static final int COSINES_IN_BIN = 4;

  /** The spacing of the cosines of the slowest signals, in steps. */
  private static final int MAX_SPACING = 12;

  /** Each filter also has cosines that are so many times as far apart, so that their penalties choose how smooth it is. */
  private static final int COARSER = 3;

  /** The cosines are spaced more widely if all channels together would have more, or if they would be more numbers in all bins. */
  private static final int MAX_COSINES = 600;
  private static final int MAX_PREDICTORS = 15_000_000;

  /** With more conditions, each has too few trials for a separate filter. */
  private static final int MAX_CONDITIONS = 4;

  /** The speed and the size of a signal are measured in at most so many trials. */
  private static final int MAX_TRIALS = 200;

  /** The input neurons of the filter of a time series fire so many times as fast as others, because single spikes are noise. */
  private static final double INPUT_SCALE = 2.5;

  private final Glm glm;
  private final SignalLayout layout;
  private final List<SignalTrial> trials;

  FilterChoice(Glm glm) {
    this.glm = glm;
    trials = glm.trials.stream().flatMap(List::stream).toList();
    layout = glm.code.layout();
  }

  /**
   * The GLM with the filters that it lacks: first those that all conditions share, then their own ones. The squares come last, because the
   * exponential of a linear filter would pass for one.
   */
  static Glm addFilters(Glm glm) {
    int conditions = glm.code.features().stream().mapToInt(SignalFeatures::conditions).max().orElse(1);
    Glm shared = new FilterChoice(glm).add(Kind.FILTER, 1);
    Glm linear = conditions == 1 || conditions > MAX_CONDITIONS ? shared : new FilterChoice(shared).add(Kind.FILTER, conditions);
    return new FilterChoice(linear).add(Kind.SQUARE_FILTER, 1);
  }

  private Glm add(Kind kind, int conditions) {
    List<SignalFeatures> needed = supported(glm, candidates(kind, conditions, _ -> true));
    if (needed.isEmpty()) {
      return glm;
    }
    // A shifted copy hides the response at its own lag, so the lags are chosen without the copies.
    SignalCode uncopied = glm.code.select(each -> each.aheadS() == 0 || !hasSignal(needed, each.signal()));
    List<SignalFeatures> whole = uncopied.equals(glm.code)
        ? needed
        : supported(glm.refitted(uncopied), candidates(kind, conditions, signal -> hasSignal(needed, signal)));
    List<SignalFeatures> chosen = Stream.concat(whole.stream(), needed.stream().filter(each -> !hasSignal(whole, each.signal()))).toList();
    long bins = (long) trials.size() * layout.timing().rows();
    List<SignalFeatures> added = atMost((int) Math.min(MAX_COSINES, MAX_PREDICTORS / bins), chosen).stream()
        .flatMap(fine -> Stream.of(fine, spaced(fine, COARSER * spacing(fine)))).map(each -> scaled(each, layout, trials)).toList();
    Glm filtered = glm.refitted(uncopied.plus(added));
    if (uncopied.equals(glm.code)) {
      return filtered;
    }
    // A copy may have a tuning curve that no filter can give. But in the linear cross-validation, it also mimics the exponential.
    Glm withCopies = glm.refitted(glm.code.plus(added));
    return exceeds(withCopies.explained, filtered.explained) && exceeds(withCopies.nats(), filtered.nats()) ? withCopies : filtered;
  }

  private static boolean exceeds(double value, double other) {
    return value - other > Glm.MIN_SHARE * Math.abs(other);
  }

  private static boolean hasSignal(List<SignalFeatures> features, int signal) {
    return features.stream().anyMatch(each -> each.signal() == signal);
  }

  /** A filter over all lags for each channel of some signals. Events have no squares. */
  private List<SignalFeatures> candidates(Kind kind, int conditions, IntPredicate signals) {
    return IntStream.range(0, layout.signals().size()).filter(signals)
        .filter(signal -> kind == Kind.FILTER || !layout.signals().get(signal).events()).boxed().flatMap(signal -> {
          int spacing = spacing(signal);
          int reach = SignalLayout.MARGIN / spacing * spacing;
          return columns(signal).mapToObj(column -> filter(kind, signal, column, new Lags(-reach, reach, spacing)).with(0, conditions, 1));
        }).toList();
  }

  /** The candidates that would explain the residuals of a GLM, with the lags that they need. The channels of a signal count together. */
  private static List<SignalFeatures> supported(Glm fitted, List<SignalFeatures> candidates) {
    List<List<LagEvidence.Sums>> sums = candidates.isEmpty() ? List.of() : sums(fitted, candidates);
    return candidates.stream().map(SignalFeatures::signal).distinct().flatMap(signal -> {
      int[] own = Indices.where(candidates.size(), i -> candidates.get(i).signal() == signal);
      List<LagEvidence.Sums> ofSignal = sums.stream().flatMap(session -> Arrays.stream(own).mapToObj(session::get)).toList();
      return new LagEvidence(candidates.get(own[0]).filter().orElseThrow(), ofSignal).choose(fitted.explained).stream()
          .flatMap(lags -> Arrays.stream(own).mapToObj(i -> candidates.get(i).with(lags)));
    }).toList();
  }

  /**
   * The input neurons with which a network can follow the filters of a GLM. They have twice the resolution, so that their weights can undo
   * the decay of the synapses. They also begin one step earlier, since that is how long a rate takes to become a current.
   */
  static List<SignalFeatures> inputs(SignalCode code, List<SignalTrial> trials) {
    List<SignalFeatures> filters = code.select(each -> each.filter().isPresent()).features();
    List<SignalFeatures> finer = IntStream.range(0, filters.size() / 2).mapToObj(pair -> filters.get(2 * pair)).map(fine -> {
      Lags lags = fine.filter().orElseThrow();
      return fine.with(new Lags(lags.first() - 1, lags.last(), Math.ceilDiv(lags.spacing(), 2)));
    }).toList();
    return finer.stream()
        .map(each -> each.knots().isEmpty() ? scaled(each, code.layout(), trials) : each.with(0, each.conditions(), INPUT_SCALE)).toList();
  }

  private IntStream columns(int signal) {
    return IntStream.range(layout.firstColumn(signal), layout.firstColumn(signal + 1));
  }

  private static int spacing(SignalFeatures filter) {
    return filter.filter().orElseThrow().spacing();
  }

  private static SignalFeatures spaced(SignalFeatures filter, int spacing) {
    return filter.with(filter.filter().orElseThrow().withSpacing(spacing));
  }

  /** Spaces the finest cosines more widely until there are few enough. */
  private static List<SignalFeatures> atMost(int cosines, List<SignalFeatures> filters) {
    int finest = filters.stream().mapToInt(FilterChoice::spacing).min().orElse(MAX_SPACING);
    return finest >= MAX_SPACING || filters.stream().mapToInt(SignalFeatures::size).sum() <= cosines
        ? filters
        : atMost(cosines, filters.stream().map(each -> spaced(each, Math.max(finest + 1, spacing(each)))).toList());
  }

  /** The cosines of a time series are means, which lie from 0 to 1. The cosines of events are sums, which need a scale. */
  private static SignalFeatures scaled(SignalFeatures filter, SignalLayout layout, List<SignalTrial> trials) {
    return layout.signals().get(filter.signal()).events()
        ? FeatureChoice.scaledToEvents(filter, layout, trials, Vectors.of(layout.steps(), SignalLayout::timeS))
        : filter;
  }

  /** A time series is linear in the range of its tuning curves, and its square is that of the distance from the middle knot. */
  private SignalFeatures filter(Kind kind, int signal, int column, Lags lags) {
    List<List<Double>> knots = glm.code.features().stream().filter(each -> each.kind() == Kind.VALUE && each.columns().contains(column))
        .limit(1).map(tuning -> tuning.knots().get(tuning.columns().indexOf(column)))
        .map(all -> kind == Kind.FILTER ? List.of(all.getFirst(), all.getLast()) : aroundMean(all.getFirst(), all.getLast(), column))
        .toList();
    return new SignalFeatures(kind, signal, List.of(column), knots, 0, 0, 1, 1, lags);
  }

  private List<Double> aroundMean(double lowest, double highest, int column) {
    double mean = Vectors.mean(courses(column), Vectors::mean);
    double least = (highest - lowest) / 100;
    return List.of(lowest, Math.clamp(mean, lowest + least, highest - least), highest);
  }

  /** The standard deviation of a channel. */
  double deviation(int column) {
    return Math.sqrt(Vectors.variance(courses(column).stream().flatMapToDouble(Arrays::stream).toArray()));
  }

  private List<double[]> courses(int column) {
    return Arrays.stream(Vectors.evenlySpaced(trials.size(), MAX_TRIALS)).mapToObj(trial -> trials.get(trial).course(layout, column))
        .toList();
  }

  /** The spacing of the cosines of a signal: what its fastest channel and the bins can resolve. */
  int spacing(int signal) {
    int ofBins = (int) Math.ceil(layout.timing().binWidthS() / COSINES_IN_BIN / SignalLayout.STEP_S - 1e-6);
    return Math.clamp(Math.max(ofBins, columns(signal).map(this::correlationSteps).min().orElseThrow()), 1, MAX_SPACING);
  }

  /** The lag at which the autocorrelation of the changes of a channel has fallen to half. Its values would hide a fast part in a drift. */
  private int correlationSteps(int column) {
    List<double[]> changes = courses(column).stream().map(course -> Vectors.of(course.length - 1, i -> course[i + 1] - course[i])).toList();
    double[] products = Vectors.of(
        MAX_SPACING, lag -> Vectors.mean(changes, own -> Vectors.mean(Vectors.of(own.length - lag, i -> own[i] * own[i + lag]))));
    return IntStream.range(1, MAX_SPACING).filter(lag -> products[lag] < products[0] / 2).findFirst().orElse(MAX_SPACING);
  }

  /** The sums of each candidate, for each session, and for each of its conditions if these have their own filters. */
  private static List<List<LagEvidence.Sums>> sums(Glm glm, List<SignalFeatures> candidates) {
    int conditions = candidates.getFirst().conditions();
    List<SignalCode> codes = candidates.stream().map(each -> new SignalCode(glm.code.layout(), List.of(each.with(0, 1, 1)))).toList();
    int bins = glm.code.layout().timing().rows();
    return IntStream.range(0, glm.sessions.size()).boxed().flatMap(index -> {
      SessionSamples session = glm.sessions.get(index);
      List<List<LagEvidence.Sums>> sums = Stream
          .generate(() -> codes.stream().map(each -> new LagEvidence.Sums(each.size(), session.neurons.length)).toList()).limit(conditions)
          .toList();
      IntStream.range(0, 2).forEach(half -> session.half(half).forEach(block -> {
        List<double[]> residuals = glm.residuals(index, block);
        Parallel.forEach(codes.size(), i -> {
          double[][] cosines = BinSampling.whole(codes.get(i)).encode(codes.get(i), block.trials());
          IntStream.range(0, conditions).forEach(condition -> {
            int[] rows = Indices.where(cosines.length, row -> conditions == 1 || block.trials().get(row / bins).task() == condition);
            sums.get(condition).get(i).add(half, cosines, residuals, rows);
          });
        });
      }));
      return sums.stream().filter(own -> !own.getFirst().isEmpty());
    }).toList();
  }
}

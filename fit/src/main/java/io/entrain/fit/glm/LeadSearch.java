package io.entrain.fit.glm;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.recordings.SignalLayout;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SignalFeatures;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;

/**
 * Finds how far the units lead a time series. The lead of one unit is the shift of the signal at which tuning curves explain most of the
 * deviations of its counts from the mean of their condition.
 */
final class LeadSearch {
  private static final int STEP_MS = 10;
  private static final int MAX_LEAD_MS = 250;
  private static final int MAX_LAG_MS = 100;
  private static final int SHIFTS = (MAX_LAG_MS + MAX_LEAD_MS) / STEP_MS + 1;

  /** The units with this share of all that is explained lead by no more than the result. */
  private static final double SHARE = 0.75;

  /** A unit counts with what is explained beyond so many standard deviations of chance. */
  private static final double MIN_DEVIATIONS = 3;

  /** About so many bins of a session are used. */
  private static final int MAX_SAMPLES = 12_000;
  private static final double RIDGE = 1e-3;

  private record Peak(int leadMs, double weight) {}

  private final SignalLayout layout;
  private final List<SignalTrial> trials;

  /** The standardised deviations of the counts, with a row for each bin of each trial, and a column for each unit. */
  private final DMatrixRMaj deviations;

  private LeadSearch(SignalLayout layout, List<SignalTrial> session, int units) {
    this.layout = layout;
    trials = Arrays.stream(Vectors.evenlySpaced(session.size(), Math.ceilDiv(MAX_SAMPLES, layout.timing().rows()))).mapToObj(session::get)
        .toList();
    deviations = centred(trials.stream().map(trial -> trial.counts(layout.timing(), 0, units, units)).toList(), units);
    double[] squares = CommonOps_DDRM.sumCols(CommonOps_DDRM.elementMult(deviations, deviations, null), null).data;
    CommonOps_DDRM.divideCols(deviations, Vectors.of(units, unit -> squares[unit] > 0 ? Math.sqrt(squares[unit] / deviations.numRows) : 1));
  }

  /** The lead in ms, at least 0. {@code curves}: those of the channels of the signal. The lists have an entry for each session. */
  static int leadMs(SignalCode curves, List<List<SignalTrial>> sessions, List<int[]> neurons) {
    List<Peak> peaks = new ArrayList<>();
    for (int session = 0; session < sessions.size(); session++) {
      peaks.addAll(new LeadSearch(curves.layout(), sessions.get(session), neurons.get(session).length).peaks(curves));
    }
    peaks.sort(Comparator.comparingInt(Peak::leadMs));
    double left = SHARE * peaks.stream().mapToDouble(Peak::weight).sum();
    for (Peak peak : peaks) {
      left -= peak.weight;
      if (left < 0) {
        return Math.max(0, peak.leadMs);
      }
    }
    return 0;
  }

  private List<Peak> peaks(SignalCode curves) {
    List<double[]> explained = Parallel.map(SHIFTS, shift -> {
      double[] sums = new double[deviations.numCols];
      curves.features().forEach(each -> Vectors.addScaled(sums, explained(each, (shift * STEP_MS - MAX_LAG_MS) / 1000.0), 1));
      return sums;
    });
    double chance = curves.size() + MIN_DEVIATIONS * Math.sqrt(2.0 * curves.size());
    return IntStream.range(0, deviations.numCols).mapToObj(unit -> {
      int best = IntStream.range(0, SHIFTS).boxed().max(Comparator.comparingDouble(shift -> explained.get(shift)[unit])).orElseThrow();
      return new Peak(best * STEP_MS - MAX_LAG_MS, Math.max(0, explained.get(best)[unit] - chance));
    }).toList();
  }

  /** The sum of squares of each unit that a regression on some features explains. */
  private double[] explained(SignalFeatures features, double aheadS) {
    SignalCode code = new SignalCode(layout, List.of(features.with(aheadS, 1, 1)));
    double[] timesS = Vectors.of(layout.timing().rows(), bin -> (bin + 0.5) * layout.timing().binWidthS());
    DMatrixRMaj predictors = centred(
        trials.stream().map(trial -> Vectors.concatenate(code.encode(trial.signals().values(), 0, timesS), timesS.length)).toList(),
        code.size());
    DMatrixRMaj gram = CommonOps_DDRM.multTransA(predictors, predictors, null);
    IntStream.range(0, gram.numRows).forEach(i -> gram.add(i, i, RIDGE));
    DMatrixRMaj products = CommonOps_DDRM.multTransA(predictors, deviations, null);
    DMatrixRMaj weights = products.createLike();
    CommonOps_DDRM.solve(gram, products, weights);
    return CommonOps_DDRM.sumCols(CommonOps_DDRM.elementMult(weights, products, null), null).data;
  }

  /** Stacks the rows of all trials, minus the means of their conditions. NaN counts as that mean. The arrays are modified. */
  private DMatrixRMaj centred(List<double[]> ofTrials, int columns) {
    for (List<Integer> condition : IntStream.range(0, trials.size()).boxed()
        .collect(Collectors.groupingBy(trial -> trials.get(trial).task(), TreeMap::new, Collectors.toList())).values()) {
      double[][] own = condition.stream().map(ofTrials::get).toArray(double[][]::new);
      double[] sums = new double[own[0].length];
      int[] counts = new int[sums.length];
      for (double[] values : own) {
        for (int i = 0; i < sums.length; i++) {
          sums[i] += Double.isNaN(values[i]) ? 0 : values[i];
          counts[i] += Double.isNaN(values[i]) ? 0 : 1;
        }
      }
      for (double[] values : own) {
        Arrays.setAll(values, i -> Double.isNaN(values[i]) ? 0 : values[i] - sums[i] / counts[i]);
      }
    }
    return DMatrixRMaj
        .wrap(trials.size() * layout.timing().rows(), columns, Vectors.concatenate(ofTrials.toArray(double[][]::new), trials.size()));
  }
}

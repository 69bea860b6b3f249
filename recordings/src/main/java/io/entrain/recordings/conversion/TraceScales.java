package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.CalciumImaging;
import io.entrain.config.expression.Condition;
import io.entrain.recordings.TrialOverlap;
import io.entrain.recordings.session.BinnedRecording;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * A deconvolved trace is stored with the assumed mean rate over all of its time. Whoever holds out a fold multiplies it by a factor with
 * which the time outside of that fold has this mean, so that the held-out activity cancels. The factors are columns of the units.
 */
public final class TraceScales {
  private static final String COLUMN = "scale_without_fold";

  private TraceScales() {}

  /** Adds the factors of all folds to the table of the units, if the recording was imaged. */
  static AttributeTable addTo(AttributeTable units, TrialPlan plan) {
    if (!(plan.times().recording() instanceof BinnedRecording traces) || !units.has(CalciumImaging.ASSUMED_RATE) || plan.folds() < 2) {
      return units;
    }
    double[] assumedHz = units.numbers(CalciumImaging.ASSUMED_RATE);
    AttributeTable table = units;
    for (int fold = 0; fold < plan.folds(); fold++) {
      double[] meanHz = traces.meanHz(outside(plan, fold, traces));
      table = table.withNumbers(COLUMN + (fold + 1), unit -> meanHz[unit] > 0 ? assumedHz[unit] / meanHz[unit] : Double.NaN);
    }
    return table;
  }

  private static BinnedRecording.BinFilter outside(TrialPlan plan, int fold, BinnedRecording traces) {
    TreeMap<Double, Double> heldOutS = new TreeMap<>();
    Arrays.stream(plan.used()).filter(trial -> plan.fold()[trial] == fold && !Double.isNaN(plan.windows().zeroS()[trial]))
        .forEach(trial -> heldOutS.merge(plan.windows().fromS()[trial], plan.windows().toS()[trial], Math::max));
    return (part, fromS) -> {
      Map.Entry<Double, Double> window = heldOutS.lowerEntry(fromS + traces.binWidthS() - TrialOverlap.ROUNDING_S);
      boolean heldOutTrial = !traces.hasOneClock() && plan.task()[part] >= 0 && plan.fold()[part] == fold;
      return !heldOutTrial && (window == null || window.getValue() <= fromS + TrialOverlap.ROUNDING_S);
    };
  }

  /** The factor of each unit if a fold is held out, which counts from 1. It is 1 for units that have none. */
  public static double[] of(AttributeTable units, int fold) {
    return units.texts(COLUMN + fold).stream().mapToDouble(Condition::number).map(factor -> factor > 0 ? factor : 1).toArray();
  }
}

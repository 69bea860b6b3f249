package io.entrain.training.verify;

import io.entrain.config.Precision;
import java.util.OptionalInt;
import java.util.function.ToDoubleFunction;

/**
 * Rules by which computed results are compared with the expected ones.
 *
 * <p>In double precision, spikes must be identical, and all other arrays must agree within 1e-9 of their largest magnitude.
 *
 * <p>In single precision, rounding may shift a spike if a neuron comes close to its threshold. If the margin of a section is above 1e-5,
 * spikes must be identical, and weights must agree within ten times the difference that was measured when the case was written. Otherwise
 * spikes may differ from some step on; the report notes this, and the number of spikes must agree within 2 % or 3 spikes. If the spikes are
 * identical, the other arrays must have the right size, and their deviation is reported.
 *
 * <p>In both, NaN must be at the same places.
 */
record ComparisonRules(Precision precision) {
  private static final double DOUBLE_BOUND = 1e-9;
  private static final double SAFE_MARGIN = 1e-5;
  private static final double WEIGHT_FACTOR = 10;
  private static final double RATE_TOLERANCE = 0.02;
  private static final int SPIKE_TOLERANCE = 3;
  private static final double ANY_FINITE = Double.MAX_VALUE;

  /**
   * Compares the outcome of one section with the expected results. Returns whether the spikes are identical, even if the rules allow a
   * difference.
   */
  boolean compare(CaseSection expected, CaseOutcome outcome, Verdict verdict) {
    OptionalInt difference =
        outcome.has(CaseSection.SPIKE_STEP) ? outcome.spikes().firstDifference(expected.spikes()) : OptionalInt.empty();
    difference.ifPresent(step -> compareSpikes(expected, outcome.spikes(), step, verdict));
    switch (precision) {
      case FLOAT64 -> compareArrays(expected, outcome, verdict, _ -> DOUBLE_BOUND);
      case FLOAT32 -> {
        if (difference.isEmpty()) {
          double weightBound = expected.margin() > SAFE_MARGIN ? WEIGHT_FACTOR * expected.weightSpread() : ANY_FINITE;
          compareArrays(expected, outcome, verdict, name -> name.equals(CaseSection.WEIGHTS) ? weightBound : ANY_FINITE);
        }
      }
    }
    return difference.isEmpty();
  }

  /** Judges spikes that differ from {@code step} on. */
  private void compareSpikes(CaseSection expected, CaseSpikes computed, int step, Verdict verdict) {
    String difference =
        expected.label() + ": spikes differ from step " + step + " on: neurons " + computed.firingAt(step) + " fire instead of "
            + expected.spikes().firingAt(step);
    if (precision == Precision.FLOAT64 || expected.margin() > SAFE_MARGIN) {
      verdict.fail(difference);
      return;
    }
    int expectedCount = expected.spikes().size();
    String counts = computed.size() + " spikes in total instead of " + expectedCount;
    if (Math.abs(computed.size() - expectedCount) <= Math.max(RATE_TOLERANCE * expectedCount, SPIKE_TOLERANCE)) {
      verdict.note(difference + "; " + counts + ", which rounding explains at a margin of " + expected.margin());
    } else {
      verdict.fail(difference + "; " + counts + ", more than rounding explains");
    }
  }

  /** Compares every expected array except spikes. An array that was not computed is a failure. */
  private static void compareArrays(CaseSection expected, CaseOutcome outcome, Verdict verdict, ToDoubleFunction<String> bound) {
    expected.datasets().forEach((name, array) -> {
      if (!CaseSection.comparable(name)) {
        return;
      }
      if (outcome.has(name)) {
        verdict.require(Deviation.of(outcome.array(name), array), bound.applyAsDouble(name));
      } else {
        verdict.fail(array.path() + ": not computed by this version");
      }
    });
  }
}

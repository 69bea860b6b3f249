package io.entrain.perturbation;

import java.util.List;
import java.util.Optional;

/**
 * How much of the difference between the conditions the recorded neurons have with a perturbation: 1 is all that they have without it, and
 * 0 is none. Numbers are NaN where the conditions do not differ. For a random share of the neurons, they are means over several draws.
 *
 * @param course the fraction in each bin
 * @param atEnd the fraction in the last 200 ms after the perturbation in which the conditions differ; NaN if there is no recovery
 * @param fromMs the beginning of this period, ms after the end of the stimulus
 * @param toMs its end
 * @param draws the same fraction for each random draw of the neurons; empty unless a share of them is perturbed
 * @param absence why there is no recovery; empty if there is one
 */
public record Recovery(List<Estimate> course, Estimate atEnd, double fromMs, double toMs, List<Double> draws, Optional<Absence> absence) {
  /** Why a perturbation has no recovery. */
  public enum Absence {
    /** There is one condition, or the perturbation lasts to the end of the trial. */
    NOT_APPLICABLE,
    /** Inputs that follow the perturbation tell the condition, so that no memory is needed to return to it. */
    RESTORED_BY_INPUTS,
    /** After the perturbation, the conditions do not differ even in undisturbed trials. */
    NO_DIFFERENCE
  }

  public boolean isDefined() {
    return absence.isEmpty();
  }
}

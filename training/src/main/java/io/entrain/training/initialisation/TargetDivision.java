package io.entrain.training.initialisation;

import io.entrain.input.RateTargets;
import io.entrain.input.TargetCurrents;

/** Lets other processes help to convert recorded rates to target currents, which is the longest part of the initialisation of a fit. */
@FunctionalInterface
public interface TargetDivision {
  TargetDivision NONE = (targets, _, _) -> targets;

  /** Returns targets with the same values, which may have been computed in advance for this number of tasks and of rows. */
  TargetCurrents compute(RateTargets targets, int tasks, int rows);
}

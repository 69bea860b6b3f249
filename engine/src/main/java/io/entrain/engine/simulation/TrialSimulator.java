package io.entrain.engine.simulation;

import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;

/**
 * Simulates trials of one network without learning. It gets trials and probes as data and returns records, so no code of a caller runs
 * within a step. It owns all state, and chooses how many trials run together. Records and sums do not depend on this choice.
 */
public interface TrialSimulator {
  /**
   * Simulates trials, and returns when all records were received. Calls must not overlap.
   *
   * @param trials may compute an element whenever it is asked for it, on any thread; so each is taken once, shortly before its trial
   * @param records receives each record with the index of its trial, on several threads at once. Trials begin in ascending order, so few
   *     records overtake others. It may block to hold back further trials, and an exception from it ends the run
   * @return the sums over the trials whose probes ask for them, by condition
   */
  Map<Integer, ConditionSums> run(List<ProbedTrial> trials, ObjIntConsumer<SimulatedTrial> records);

  /** Gives back the memory that the simulator holds between runs, also on devices. A later run takes it anew. */
  void release();
}

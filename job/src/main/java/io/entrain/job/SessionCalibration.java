package io.entrain.job;

import io.entrain.fit.calibration.Calibration;
import io.entrain.fit.calibration.SessionGroup;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.job.task.CalibrationTasks;
import io.entrain.recordings.SessionNotes;
import io.entrain.recordings.SessionPart;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.Subnetworks;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Calibrates the draft of a pooled fit session by session. Its memory then follows the largest session, and nodes can share the work. */
final class SessionCalibration {
  private static final String PHASE = "calibrating sessions";

  private SessionCalibration() {}

  /** The sessions that are calibrated together; empty if the network must be calibrated as a whole. */
  static List<SessionGroup> groups(Experiment draft, List<SessionPart> sessions, FitDesign design, DesignOverrides overrides) {
    List<SessionGroup> groups = SessionGroup.of(sessions, overrides);
    boolean possible = groups.size() > 1 && groups.getLast().neurons().to() == draft.model().neurons()
        && design.pilot().correction() == FitDesign.Correction.ITERATED && design.pilot().loopsPerTask() == 0
        && Subnetworks.exist(draft, groups.stream().map(SessionGroup::neurons).toList());
    return possible ? groups : List.of();
  }

  /**
   * Calibrates all groups, and joins them. The number of pilot runs in the result is the largest of any group.
   *
   * @param outcomes is told if couplings are given up
   * @param decisions receives what each pilot run has tried and found
   */
  static Calibration.Result run(
      Experiment draft, CalibrationTasks tasks, CouplingOutcome.Listener outcomes, Consumer<Map<String, Object>> decisions,
      JobContext context) {
    List<CalibrationTasks.Result> results =
        DividedWork.ofSessions(tasks.draft().resolveSibling(DividedWork.FOLDER), tasks, tasks::run, PHASE, context);
    SessionNotes removals = new SessionNotes();
    for (int group = 0; group < results.size(); group++) {
      List<String> sessions = tasks.groups().get(group).sessions();
      for (Map<String, Object> decision : results.get(group).decisions()) {
        Map<String, Object> named = new TreeMap<>(decision);
        named.put("sessions", sessions);
        decisions.accept(named);
      }
      results.get(group).outcomes().values().forEach(message -> sessions.forEach(session -> removals.add(session, message)));
    }
    boolean all = results.stream().allMatch(result -> result.outcomes().containsKey(CouplingOutcome.ALL_REMOVED));
    removals.lines().forEach(line -> outcomes.occurred(all ? CouplingOutcome.ALL_REMOVED : CouplingOutcome.SOME_REMOVED, line));
    return new Calibration.Result(
        Subnetworks.join(draft, results.stream().map(CalibrationTasks.Result::changes).toList()),
        results.stream().mapToInt(result -> result.decisions().size()).max().orElseThrow());
  }
}

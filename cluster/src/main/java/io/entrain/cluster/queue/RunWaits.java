package io.entrain.cluster.queue;

import io.entrain.cluster.placement.Wait;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the runs wait for, and which of these waits become events. An ordinary wait is announced once, when it begins. One that somebody
 * must end is announced when it has lasted from one periodic check to the next, because a new leading node learns of its nodes one by one.
 * Not thread-safe.
 */
final class RunWaits {
  /** Reasons of the scheduler, by the ids of runs. */
  private Map<String, Wait> scheduled = Map.of();
  /** Reasons that supervisors have reported. */
  private final Map<String, String> reported = new HashMap<>();
  private Map<String, Wait> atLastCheck = Map.of();
  private final Map<String, Wait> announced = new HashMap<>();

  /** What a run waits for; empty if it does not wait. */
  String of(String run) {
    Wait wait = scheduled.get(run);
    return wait == null ? reported.getOrDefault(run, "") : wait.text();
  }

  /** Sets the reason that the supervisor of a run gives; empty: none. Returns whether a reason is new. */
  boolean report(String run, String reason) {
    String before = reason.isEmpty() ? reported.remove(run) : reported.put(run, reason);
    return !reason.equals(before);
  }

  /** Replaces the reasons of the scheduler. Returns the ordinary waits that begin. */
  Map<String, Wait> update(Map<String, Wait> waits) {
    Map<String, Wait> begun = new TreeMap<>(waits);
    begun.keySet().removeAll(scheduled.keySet());
    begun.values().removeIf(wait -> !wait.ordinary());
    scheduled = waits;
    announced.keySet().retainAll(waits.keySet());
    return begun;
  }

  /** Returns the waits that somebody must end, and that have lasted since the last call. Each is returned once. */
  Map<String, Wait> check() {
    Map<String, Wait> lasting = new TreeMap<>();
    scheduled.forEach((run, wait) -> {
      if (!wait.ordinary() && wait.equals(atLastCheck.get(run)) && !wait.equals(announced.put(run, wait))) {
        lasting.put(run, wait);
      }
    });
    atLastCheck = scheduled;
    return lasting;
  }
}

package io.entrain.cluster.placement;

import io.entrain.cluster.run.RunTimes;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.run.store.RunRegistry.RunStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/** The order in which runs get nodes: by priority, and at equal priority their owners take turns. */
public final class FairOrder {
  private FairOrder() {}

  /** The runs of one owner that have the same priority. */
  private record Group(String owner, int priority) {
    static Group of(RunEntry run) {
      return new Group(run.request().owner(), run.priority());
    }
  }

  /** {@code round}: the number of earlier runs of its group; {@code since}: when it began to wait for this turn. */
  private record Turn(RunEntry run, int round, Instant since) {}

  /**
   * Sorts runs. The first run of each owner comes before the second one of any. In each such round, an owner goes to the back when one of
   * their runs ends, so that turns are also taken if there are more owners than nodes.
   *
   * @param runs those that want nodes; runs of the same owner and priority keep this order
   * @param all all runs, also those that have ended
   */
  public static List<RunEntry> of(List<RunEntry> runs, List<RunStatus> all) {
    BinaryOperator<Instant> later = BinaryOperator.maxBy(Comparator.naturalOrder());
    Map<Group, Instant> lastServed = new HashMap<>();
    for (RunStatus run : all) {
      RunTimes times = run.record().times();
      if (times.started() != null && times.ended() != null) {
        lastServed.merge(Group.of(run.entry()), times.ended(), later);
      }
    }
    Map<Group, Integer> counts = new HashMap<>();
    List<Turn> turns = new ArrayList<>();
    for (RunEntry run : runs) {
      Group group = Group.of(run);
      Instant since = later.apply(run.submitted(), lastServed.getOrDefault(group, Instant.MIN));
      turns.add(new Turn(run, counts.merge(group, 1, Integer::sum) - 1, since));
    }
    turns.sort(
        Comparator.comparingInt((Turn turn) -> turn.run.priority()).reversed().thenComparingInt(Turn::round).thenComparing(Turn::since));
    return turns.stream().map(Turn::run).toList();
  }
}

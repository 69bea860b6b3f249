package io.entrain.cluster.queue;

import io.entrain.cluster.placement.FairOrder;
import io.entrain.cluster.placement.Wait;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.run.store.RunRegistry.RunStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The runs that may be trained now. The runs of one data directory are trained one after the other. Paused and stopping runs want
 * no nodes.
 *
 * @param wanting the runs that want nodes, in the order in which they get them
 * @param begun the runs that need a supervisor even without nodes, because they are active
 * @param waits why other runs cannot start, by their ids
 * @param runs all of these, by their ids
 */
record Candidates(List<RunEntry> wanting, List<RunEntry> begun, Map<String, Wait> waits, Map<String, RunStatus> runs) {
  static final Candidates NONE = new Candidates(List.of(), List.of(), Map.of(), Map.of());

  /** Maximum number of queued runs for which nodes are looked for. */
  static final int MAX_QUEUED = 1000;

  /**
   * Selects the candidates.
   *
   * @param all the runs in the order of the queue
   * @param supervised ids of the runs that have a supervisor
   * @param postponed ids of the runs that cannot be started at the moment
   */
  static Candidates of(List<RunStatus> all, Set<String> supervised, Set<String> postponed) {
    Map<String, RunStatus> users = users(all, supervised, postponed);
    List<RunEntry> wanting = new ArrayList<>();
    Candidates found = new Candidates(new ArrayList<>(), new ArrayList<>(), new HashMap<>(), new HashMap<>());
    for (RunStatus run : all) {
      RunState state = run.record().state();
      if (state.ended()) {
        continue;
      }
      found.runs.put(id(run), run);
      RunStatus user = users.getOrDefault(directory(run), run);
      if (postponed.contains(id(run))) {
        found.waits.put(id(run), new Wait("waits because it could not be started; the log of the leading node says why", true));
      } else if (!id(user).equals(id(run))) {
        found.waits.put(id(run), behind(user));
      } else if (state.active() || supervised.contains(id(run))) {
        found.begun.add(run.entry());
        if (state != RunState.PAUSED && state != RunState.STOPPING) {
          wanting.add(run.entry());
        }
      } else {
        wanting.add(run.entry());
      }
    }
    Set<RunEntry> begun = Set.copyOf(found.begun);
    for (RunEntry run : FairOrder.of(wanting, all)) {
      if (found.wanting.size() < MAX_QUEUED || begun.contains(run)) {
        found.wanting.add(run);
      } else {
        found.waits.put(run.id().value(), new Wait("waits behind at least " + MAX_QUEUED + " runs", true));
      }
    }
    return found;
  }

  /**
   * The run whose turn it is in each directory. A job needs the results of the runs before it, so a directory with a queued job keeps the
   * order of submission, whatever the priorities are.
   */
  private static Map<String, RunStatus> users(List<RunStatus> all, Set<String> supervised, Set<String> postponed) {
    List<RunStatus> queued = all.stream().filter(run -> run.record().state() == RunState.QUEUED).toList();
    Set<String> withJobs =
        queued.stream().filter(run -> run.entry().request().options().job() != null).map(Candidates::directory).collect(Collectors.toSet());
    Map<String, RunStatus> users = new HashMap<>();
    Stream.of(
        all.stream().filter(run -> supervised.contains(id(run))),
        all.stream().filter(run -> run.record().state().active()),
        queued.stream().filter(run -> withJobs.contains(directory(run))).sorted(Comparator.comparingLong(run -> run.entry().order())),
        queued.stream().filter(run -> !postponed.contains(id(run))))
        .flatMap(Function.identity())
        .forEachOrdered(run -> users.putIfAbsent(directory(run), run));
    return users;
  }

  private static String directory(RunStatus run) {
    return run.entry().request().directory();
  }

  private static Wait behind(RunStatus user) {
    String directory = directory(user);
    return user.record().state() == RunState.PAUSED
        ? new Wait("waits because run %s in %s is paused; resume, stop or cancel that run".formatted(id(user), directory), false)
        : new Wait("waits for the end of run %s, which also uses %s".formatted(id(user), directory), true);
  }

  private static String id(RunStatus run) {
    return run.entry().id().value();
  }
}

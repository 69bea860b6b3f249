package io.entrain.cluster.queue;

import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.protocol.RunEvent.Kind;
import io.entrain.cluster.run.RunHistory;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.run.store.RunRegistry;
import io.entrain.cluster.run.store.RunRegistry.RunStatus;
import io.entrain.files.DataFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What leading nodes have seen of the runs. The history of a run is stored in the index from time to time, and the next leading node adds
 * the later events from the data directory. Does blocking I/O. Not thread-safe.
 */
final class ObservedRuns {
  private static final Set<Kind> STORED_AFTER = Set.of(Kind.STARTED, Kind.CHECKPOINT, Kind.STATE, Kind.ENDED);
  private static final Logger LOG = LoggerFactory.getLogger(ObservedRuns.class);

  private final RunRegistry registry;
  private final Map<RunId, ObservedRun> runs = new HashMap<>();

  /** Reads the events that the stored histories lack. For a run that has started and has no history, these are all of its events. */
  ObservedRuns(RunRegistry registry) {
    this.registry = registry;
    try {
      registry.overview().runs().stream().filter(ObservedRuns::mayLackEvents).map(RunStatus::entry)
          .collect(Collectors.groupingBy(entry -> registry.directoryOf(entry.request()))).forEach(this::readEvents);
    } catch (DataFileException e) {
      LOG.warn("the runs under the root cannot be read", e);
    }
  }

  private static boolean mayLackEvents(RunStatus run) {
    RunHistory history = run.entry().history();
    return run.record().state().active() || history.work().running()
        || (history.equals(RunHistory.NONE) && run.record().times().started() != null);
  }

  private void readEvents(Path directory, List<RunEntry> entries) {
    Map<String, RunHistory> stored =
        entries.stream().collect(Collectors.toMap(entry -> entry.id().value(), RunEntry::history, (a, _) -> a));
    Map<String, RunHistory> histories = EventLog.histories(directory, stored);
    for (RunEntry entry : entries) {
      ObservedRun run = of(entry);
      run.continueFrom(histories.getOrDefault(entry.id().value(), entry.history()));
      if (!run.history().equals(entry.history())) {
        store(entry);
      }
    }
  }

  ObservedRun of(RunEntry entry) {
    return runs.computeIfAbsent(entry.id(), _ -> new ObservedRun(entry));
  }

  /** Adds a new event to the history of its run. */
  void add(RunEntry entry, RunEvent event) {
    of(entry).add(event);
    if (STORED_AFTER.contains(event.kind())) {
      store(entry);
    }
  }

  void forget(RunId run) {
    runs.remove(run);
  }

  private void store(RunEntry entry) {
    try {
      registry.index().change(entry.id(), old -> old.withHistory(of(entry).history()));
    } catch (DataFileException e) {
      LOG.warn("run {}: its last loop and its time cannot be written to the index", entry.id(), e);
    }
  }
}

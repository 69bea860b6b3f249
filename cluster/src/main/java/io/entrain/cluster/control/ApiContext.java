package io.entrain.cluster.control;

import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.AccessList.Level;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.transfer.DirectoryOwners;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the handlers of requests work with. It gives the files, results and events of a run only to those who may use its directory.
 *
 * @param files runs work that waits for files
 */
record ApiContext(SchedulerClient scheduler, ConfinedRoots roots, Executor files) {
  DirectoryOwners owners() {
    return new DirectoryOwners(roots);
  }

  /** Runs the part of a request that waits for files. */
  <T> CompletionStage<T> withFiles(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, files);
  }

  /** Reads from the directory of a run. The stage fails with status 403 if the caller may not. */
  <T> CompletionStage<T> read(String run, Caller caller, Function<RunView, T> work) {
    return scheduler.ask(ControlProtocol.Run.class, replyTo -> new ControlProtocol.GetRun(run, replyTo)).thenApplyAsync(reply -> {
      owners().requireAdmitted(reply.run().directory(), caller);
      return work.apply(reply.run());
    }, files);
  }

  /** Waits for events of a run. The caller is checked again when they arrive, because the owner may have revoked the share. */
  CompletionStage<List<RunEvent>> await(String run, Caller caller, Supplier<CompletionStage<List<RunEvent>>> events) {
    if (caller.level() == Level.COMMAND) {
      return events.get();
    }
    return read(run, caller, RunView::directory).thenCompose(directory -> events.get().thenApplyAsync(arrived -> {
      owners().requireAdmitted(directory, caller);
      return arrived;
    }, files));
  }

  /** Leaves out the events that a caller may not read, and those of runs that were removed. */
  CompletionStage<List<RunEvent>> only(List<RunEvent> events, Caller caller) {
    CompletionStage<List<RunEvent>> kept = CompletableFuture.completedFuture(events);
    if (caller.level() == Level.COMMAND) {
      return kept;
    }
    for (String run : events.stream().map(RunEvent::run).distinct().toList()) {
      kept = kept.thenCombine(
          isReadable(run, caller), (rest, readable) -> rest.stream().filter(event -> readable || !event.run().equals(run)).toList());
    }
    return kept;
  }

  private CompletionStage<Boolean> isReadable(String run, Caller caller) {
    return read(run, caller, _ -> true).exceptionallyCompose(
        failure -> Set.of(403, 404).contains(Problem.of(failure).status())
            ? CompletableFuture.completedFuture(false)
            : CompletableFuture.failedStage(failure));
  }
}

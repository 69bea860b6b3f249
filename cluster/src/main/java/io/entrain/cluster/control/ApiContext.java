package io.entrain.cluster.control;

import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.AccessList.Level;
import io.entrain.cluster.transfer.DirectoryOwners;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Gives the files, results and events of a run only to those who may use its directory. */
record ReadableRuns(SchedulerClient scheduler, DirectoryOwners owners, FileWork files) {
  /** Reads from the directory of a run. The stage fails with status 403 if the caller may not. */
  <T> CompletionStage<T> read(String run, Caller caller, Function<RunView, T> work) {
    return scheduler.ask(ControlProtocol.Run.class, replyTo -> new ControlProtocol.GetRun(run, replyTo))
        .thenCompose(reply -> files.run(() -> {
          owners.requireAdmitted(reply.run().directory(), caller);
          return work.apply(reply.run());
        }));
  }

  /** Waits for events of a run. The caller is checked again when they arrive, because the owner may have revoked the share. */
  CompletionStage<List<RunEvent>> await(String run, Caller caller, Supplier<CompletionStage<List<RunEvent>>> events) {
    if (caller.level() == Level.COMMAND) {
      return events.get();
    }
    return read(run, caller, RunView::directory).thenCompose(directory -> events.get().thenCompose(arrived -> files.run(() -> {
      owners.requireAdmitted(directory, caller);
      return arrived;
    })));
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
        failure -> failure.getCause() instanceof Problem problem && (problem.status() == 403 || problem.status() == 404)
            ? CompletableFuture.completedFuture(false)
            : CompletableFuture.failedStage(failure));
  }
}

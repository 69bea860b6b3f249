package io.entrain.cluster.queue;

import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.run.store.RunRegistry.RunStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What runs need of each other, and of directories. */
final class RunDependencies {
  private RunDependencies() {}

  /**
   * The queued runs that must not start, with the reasons: the fit or initialisation that they have waited for has ended without its
   * network. A run that is submitted or resumed after that end uses whatever the directory has.
   */
  static Map<RunEntry, String> broken(List<RunStatus> runs) {
    Map<String, List<RunStatus>> creators =
        runs.stream().filter(RunDependencies::createsNetwork).collect(Collectors.groupingBy(run -> run.entry().request().directory()));
    Map<RunEntry, String> broken = new LinkedHashMap<>();
    for (RunStatus run : runs) {
      if (run.record().state() == RunState.QUEUED && !createsNetwork(run)) {
        creators.getOrDefault(run.entry().request().directory(), List.of()).stream()
            .filter(creator -> creator.entry().submitted().isBefore(run.entry().submitted()))
            .max(Comparator.comparing(creator -> creator.entry().submitted())).map(RunStatus::record)
            .filter(
                last -> last.state().ended() && last.state() != RunState.COMPLETED
                    && last.times().changed().isAfter(run.record().times().changed()))
            .ifPresent(
                last -> broken.put(
                    run.entry(),
                    "it has waited for run %s, which is %s; 'resume' starts it nevertheless".formatted(last.id(), last.state())));
      }
    }
    return broken;
  }

  private static boolean createsNetwork(RunStatus run) {
    Job job = run.entry().request().options().job();
    return job != null && job.createsDirectory();
  }

  /** Whether a run has its data directory in a directory, both relative to the root. */
  static boolean isIn(RunEntry run, String directory) {
    return Path.of(run.request().directory()).startsWith(directory);
  }

  /** Whether a run works in a directory, or reads a file of it. */
  static boolean uses(RunEntry run, Path root, String directory) {
    List<String> files = new ArrayList<>();
    Optional.ofNullable(run.request().options().job()).ifPresent(job -> job.withFiles(file -> {
      files.add(file);
      return file;
    }));
    return isIn(run, directory) || files.stream().anyMatch(file -> root.resolve(file).normalize().startsWith(root.resolve(directory)));
  }
}

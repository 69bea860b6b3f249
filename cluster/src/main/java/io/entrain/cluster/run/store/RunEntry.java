package io.entrain.cluster.run.store;

import com.fasterxml.jackson.databind.util.RawValue;
import io.entrain.cluster.run.RunHistory;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunRequest;
import io.entrain.config.upgrade.EarlierRuns;
import io.entrain.files.ChecksummedJson;
import io.entrain.files.DamagedFileException;
import io.entrain.files.Json;
import io.entrain.files.JsonFields;
import io.entrain.training.experiment.ExperimentIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * A run in the index.
 *
 * @param priority runs with a higher priority are trained first
 * @param order position among those with the same priority; lower numbers come first
 * @param lastKnown last known state of the run; also available when the data directory was removed or replaced
 * @param changedBy who last changed its state or priority; empty: nobody, the holder of the cluster's token, or not known
 * @param tasks the last known counts of the tasks of its job
 * @param history its last stored history, which may lack later events
 */
public record RunEntry(
    RunId id, RunRequest request, int priority, long order, Instant submitted, RunRecord lastKnown, String changedBy, Tasks tasks,
    RunHistory history) {
  /** Order of the queue. Runs with the same position are ordered by id. */
  public static final Comparator<RunEntry> BY_ORDER =
      Comparator.comparingInt(RunEntry::priority).reversed().thenComparingLong(RunEntry::order).thenComparing(entry -> entry.id().value());

  /** The number of complete tasks of a cross-validation or a sweep, and that of all. */
  public record Tasks(int done, int total) {
    static final Tasks NONE = new Tasks(0, 0);
  }

  /** Creates the entry of a new run. */
  public RunEntry(RunId id, RunRequest request, long order, Instant submitted) {
    RunRecord queued = RunRecord.queued(id, request.key(), request.options(), submitted);
    this(id, request, 0, order, submitted, queued, "", Tasks.NONE, RunHistory.NONE);
  }

  /** The state of the run before it starts. */
  public RunRecord queued() {
    return RunRecord.queued(id, request.key(), request.options(), submitted);
  }

  /**
   * Checks that a directory still holds the experiment of this run. Returns a message if it does not; empty if it does.
   *
   * @throws io.entrain.files.DataFileException if this cannot be determined
   */
  public Optional<String> whyLost(Path dataDirectory) {
    if (Files.notExists(dataDirectory)) {
      return Optional.of("its data directory " + dataDirectory + " no longer exists");
    }
    if (request.experiment() == null || request.experiment().isIn(request.recordDirectory(dataDirectory))) {
      return Optional.empty();
    }
    return Optional.of(dataDirectory + " no longer holds the experiment for which the run was submitted");
  }

  public RunEntry withPriority(int newPriority) {
    return new RunEntry(id, request, newPriority, order, submitted, lastKnown, changedBy, tasks, history);
  }

  public RunEntry withChangedBy(String person) {
    return new RunEntry(id, request, priority, order, submitted, lastKnown, person, tasks, history);
  }

  RunEntry withLastKnown(RunRecord record) {
    return new RunEntry(id, request, priority, order, submitted, record, changedBy, tasks, history);
  }

  public RunEntry withTasks(Tasks counts) {
    return new RunEntry(id, request, priority, order, submitted, lastKnown, changedBy, counts, history);
  }

  public RunEntry withHistory(RunHistory newHistory) {
    return new RunEntry(id, request, priority, order, submitted, lastKnown, changedBy, tasks, newHistory.stored());
  }

  String render() {
    var json = ChecksummedJson.object();
    RunRecordJson.put(json, lastKnown);
    json.put("directory", request.directory());
    if (request.experiment() != null) {
      json.put("experiment", request.experiment().toString());
    }
    json.put("priority", priority);
    json.put("order", order);
    json.put("nodes", request.nodes());
    json.put("owner", request.owner());
    json.put("changed_by", changedBy);
    if (tasks.total > 0) {
      json.put("tasks_done", tasks.done);
      json.put("tasks", tasks.total);
    }
    if (!history.equals(RunHistory.NONE)) {
      json.putRawValue("history", new RawValue(Json.exactText(history)));
    }
    return ChecksummedJson.render(json);
  }

  /**
   * Reads an entry; empty if the file does not exist.
   *
   * @throws DamagedFileException if it is damaged
   */
  static Optional<RunEntry> read(Path file) {
    return ChecksummedJson.read(file).map(EarlierRuns::entry).map(RunEntry::of);
  }

  private static RunEntry of(JsonFields fields) {
    RunRecord lastKnown = RunRecordJson.get(fields);
    ExperimentIdentity experiment = fields.has("experiment") ? fields.read("experiment", ExperimentIdentity::of) : null;
    RunRequest request = new RunRequest(
        lastKnown.submitKey(), fields.text("directory"), experiment, lastKnown.options(), fields.integer("nodes"), fields.text("owner"));
    return new RunEntry(
        lastKnown.id(), request, fields.integer("priority"), fields.longInteger("order"), fields.instant("submitted"), lastKnown,
        fields.text("changed_by"), fields.has("tasks") ? new Tasks(fields.integer("tasks_done"), fields.integer("tasks")) : Tasks.NONE,
        fields.has("history") ? history(fields) : RunHistory.NONE);
  }

  private static RunHistory history(JsonFields fields) {
    try {
      return Json.readExact(fields.object("history").node().toString(), RunHistory.class);
    } catch (IllegalArgumentException e) {
      throw fields.damage("field history is invalid", e);
    }
  }
}

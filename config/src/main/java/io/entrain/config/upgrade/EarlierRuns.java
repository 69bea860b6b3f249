package io.entrain.config.upgrade;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.files.JsonFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** Upgrades the runs that the clusters of earlier releases have stored. The methods modify the fields that they get, and return them. */
public final class EarlierRuns {
  private EarlierRuns() {}

  /**
   * Upgrades the record of a run. Before 0.2.0, three fields had other names, and the best score of a validated run had another
   * definition, so it is forgotten. Up to 0.9.0, a test had the option {@code independent}, which is always so now.
   */
  public static JsonFields record(JsonFields fields) {
    ObjectNode json = fields.node();
    if (fields.has("restore_from")) {
      json.put("restore", fields.text("restore_from"));
      json.put("checkpoint_seconds", fields.duration("checkpoint_every").toSeconds());
      if (json.path("validate_every").asInt() > 0) {
        json.putNull("best_correlation");
      }
    }
    if (json.get("job") instanceof ObjectNode job) {
      job.remove("independent");
    }
    if (fields.has("revision")) {
      json.set("writes", json.get("revision"));
    }
    return fields;
  }

  /** Upgrades an entry of the queue. It had no state in 0.1.0, and its further fields came one by one up to 0.5.0. */
  public static JsonFields entry(JsonFields fields) {
    ObjectNode json = record(fields).node();
    ObjectNode added = json.objectNode().put("priority", 0).put("nodes", 0).put("owner", "").put("changed_by", "");
    if (!fields.has("state")) {
      added.put("state", "queued").put("reason", "").put("base_loop", -1).put("completed_loop", 0).put("checkpoint_loop", 0)
          .putNull("best_correlation").put("recoveries", 0).put("recoveries_without_progress", 0).putNull("started").putNull("ended")
          .put("changed", fields.text("submitted"));
    }
    added.forEachEntry(json::putIfAbsent);
    return fields;
  }

  /**
   * Whether the directory of a waiting run has been replaced. Release 0.1.0 did not store the experiment of a run, so the time at which
   * the parameters were written has to tell.
   */
  public static boolean hasLostItsDirectory(Path directory, Instant submitted) {
    try {
      return Files.getLastModifiedTime(directory.resolve("entrain.conf")).toInstant().isAfter(submitted);
    } catch (IOException _) {
      return true;
    }
  }
}

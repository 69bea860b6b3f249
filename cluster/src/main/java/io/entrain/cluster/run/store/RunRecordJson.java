package io.entrain.cluster.run.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cluster.run.Recoveries;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunProgress;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.RunTimes;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.files.JsonFields;
import java.util.Locale;

/** Converts {@link RunRecord} to and from fields of a JSON file. */
final class RunRecordJson {
  private RunRecordJson() {}

  static void put(ObjectNode node, RunRecord record) {
    node.put("run", record.id().value());
    node.put("submit_key", record.submitKey().value());
    node.put("state", record.state().toString());
    node.put("reason", record.reason());
    putProgress(node, record.progress());
    node.put("recoveries", record.recoveries().total());
    node.put("recoveries_without_progress", record.recoveries().withoutProgress());
    putTimes(node, record.times());
    node.setAll(record.options().toJson());
  }

  static RunRecord get(JsonFields fields) {
    return new RunRecord(
        fields.read("run", RunId::new),
        fields.read("submit_key", SubmitKey::new),
        options(fields),
        fields.read("state", text -> RunState.valueOf(text.toUpperCase(Locale.ROOT))),
        progress(fields),
        new Recoveries(fields.integer("recoveries"), fields.integer("recoveries_without_progress")),
        fields.text("reason"),
        times(fields));
  }

  private static void putProgress(ObjectNode node, RunProgress progress) {
    node.put("base_loop", progress.baseLoop());
    node.put("completed_loop", progress.completedLoop());
    node.put("checkpoint_loop", progress.checkpointLoop());
    node.put("best_correlation", Double.isNaN(progress.best()) ? null : progress.best());
  }

  private static RunProgress progress(JsonFields fields) {
    return new RunProgress(
        fields.integer("base_loop"), fields.integer("completed_loop"), fields.integer("checkpoint_loop"), fields.real("best_correlation"));
  }

  private static void putTimes(ObjectNode node, RunTimes times) {
    node.put("submitted", times.submitted().toString());
    node.put("started", times.started() == null ? null : times.started().toString());
    node.put("changed", times.changed().toString());
    node.put("ended", times.ended() == null ? null : times.ended().toString());
  }

  private static RunTimes times(JsonFields fields) {
    return new RunTimes(
        fields.instant("submitted"), fields.instantOrNull("started"), fields.instant("changed"), fields.instantOrNull("ended"));
  }

  private static RunOptions options(JsonFields fields) {
    try {
      return RunOptions.ofJson(fields.node().deepCopy());
    } catch (JsonProcessingException e) {
      throw fields.damage(e.getOriginalMessage(), e);
    }
  }
}

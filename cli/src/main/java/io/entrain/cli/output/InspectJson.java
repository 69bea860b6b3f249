package io.entrain.cli.output;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeTable;
import io.entrain.files.Json;
import io.entrain.hdf5.FileContent;
import io.entrain.job.convert.InspectJob;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.reading.ReadingLog.Part;
import io.entrain.recordings.signal.SignalOffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What {@code entrain inspect} shows, as JSON. */
final class InspectJson {
  private InspectJson() {}

  /** An object that describes a recording, or a file with its datasets. What is no complete recording has a {@code problem}. */
  static ObjectNode of(Path path, InspectJob.Result result) {
    ObjectNode json = switch (result.content()) {
      case InspectJob.DataDirectory _ -> JsonNodeFactory.instance.objectNode().put("format", "data directory");
      case InspectJob.Importable importable ->
          Json.of(importable.original()).put("format", "data directory of TrainSpikingNet.jl");
      case InspectJob.EntrainFile(FileContent content, Optional<Session> session) -> {
        ObjectNode file = datasets("file of Entrain", content);
        for (Stimulation each : session.map(Session::stimulations).orElse(List.of())) {
          ObjectNode row = file.withArrayProperty("stimulations").addObject().put("name", each.name()).put("task", each.task() + 1)
              .put("undisturbed_task", each.undisturbed() + 1).put("neurons", each.neurons().cardinality()).put("from_ms", each.fromMs())
              .put("to_ms", each.toMs());
          each.dose().direction().ifPresent(direction -> row.put("direction", direction.text()));
          each.dose().intensity().ifPresent(intensity -> row.put("intensity", intensity));
        }
        yield file;
      }
      case InspectJob.RecordedSession session -> recording(session.source());
      case InspectJob.OtherFile file -> datasets("HDF5 file", file.datasets()).put("problem", file.problem().getMessage());
      case InspectJob.Table(AttributeTable rows, boolean trials, RuntimeException problem) -> {
        ObjectNode file = JsonNodeFactory.instance.objectNode().put("format", trials ? "table of trials" : "table");
        table(file, trials ? "trials" : "rows", rows);
        yield trials ? file : file.put("problem", problem.getMessage());
      }
      case InspectJob.HintNeeded(String format, List<FileContent.Dataset> arrays, RuntimeException problem) ->
          datasets(format, new FileContent(Map.of(), arrays)).put("problem", problem.getMessage());
    };
    for (SignalOffer signal : result.signals()) {
      ObjectNode row = json.withArrayProperty("signals").addObject().put("source", InspectOutput.source(path, result, signal));
      signal.kind().ifPresent(kind -> row.put("kind", kind.word()));
    }
    return JobConsole.json(json, result.warnings());
  }

  private static ObjectNode datasets(String format, FileContent content) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("format", format);
    ArrayNode datasets = json.putArray("datasets");
    content.datasets()
        .forEach(dataset -> datasets.addObject().put("name", dataset.name()).put("size", dataset.shape()).put("unit", dataset.unit()));
    return json;
  }

  private static ObjectNode recording(RecordingSource source) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("format", source.format());
    switch (source.recording()) {
      case SpikeRecording spikes -> json.put("spikes", spikes.times().length);
      case BinnedRecording binned -> json.put("bins", binned.bins()).put("bin_s", binned.binWidthS());
    }
    table(json, "units", source.recording().units());
    table(json, "trials", source.recording().trials().table());
    ArrayNode parts = json.putArray("parts");
    for (Part part : source.parts()) {
      ObjectNode entry =
          parts.addObject().put("name", part.name()).put("role", part.role().name().toLowerCase(Locale.ROOT));
      if (!part.reason().isEmpty()) {
        entry.put("reason", part.reason());
      }
    }
    texts(json, "notes", Note.texts(source.notes()));
    return json;
  }

  private static void table(ObjectNode json, String name, AttributeTable table) {
    texts(json.putObject(name).put("count", table.rows()), "columns", table.columns());
  }

  private static void texts(ObjectNode json, String name, List<String> texts) {
    ArrayNode array = json.putArray(name);
    texts.forEach(array::add);
  }
}

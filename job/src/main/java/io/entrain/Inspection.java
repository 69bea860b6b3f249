package io.entrain;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.job.Warning;
import io.entrain.job.convert.InspectJob;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.conversion.RecordingSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a recording contains.
 *
 * @param format name of its format
 * @param units a row for each unit
 * @param trials a row for each trial
 */
public record Inspection(String format, AttributeTable units, AttributeTable trials, List<Warning> warnings) {
  static Inspection of(Path path, InspectJob.Result result) {
    return switch (result.content()) {
      case InspectJob.RecordedSession(RecordingSource source, var _) ->
          new Inspection(source.format(), source.recording().units(), source.recording().trials().table(), result.warnings());
      case InspectJob.EntrainFile(var _, Optional<Session> session) when session.isPresent() ->
          new Inspection("converted recording", session.get().neurons(), session.get().trials(), result.warnings());
      case InspectJob.Table table -> throw table.problem();
      case InspectJob.OtherFile file -> throw file.problem();
      case InspectJob.HintNeeded recording -> throw recording.problem();
      default -> throw new ConfigException(path + ": is a data directory or one of its files, not a recording");
    };
  }
}

package io.entrain.job.task;

import io.entrain.comparison.RecordingFile;
import io.entrain.files.DataFileException;
import java.nio.file.Path;

/**
 * Names the recording of some tasks, as the job has opened it.
 *
 * @param checksum its {@link RecordingFile#sha256}
 * @param modifiedMs the time of its last modification
 */
public record TaskRecording(Path path, String checksum, long modifiedMs) {
  public static TaskRecording of(RecordingFile recording) {
    return new TaskRecording(recording.path().toAbsolutePath(), recording.sha256(), recording.modifiedMs());
  }

  /** Opens it once for all tasks of a process. */
  RecordingFile open(Worker worker) {
    return worker.shared(RecordingFile.class, this, this::open);
  }

  /** The whole file is read only if its time has changed, because a process needs only its own sessions. */
  RecordingFile open() {
    RecordingFile recording = new RecordingFile(path);
    if (recording.modifiedMs() != modifiedMs && !recording.sha256().equals(checksum)) {
      throw new DataFileException(path, "has changed while the job was running", "run the command again");
    }
    return recording;
  }
}

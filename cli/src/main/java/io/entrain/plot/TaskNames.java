package io.entrain.plot;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.recording.RecordedTrials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** What figures call the tasks of a network. */
final class TaskNames {
  private TaskNames() {}

  /** What the recorded trials of each task have in common, or its number if that is not known. */
  static List<String> of(Path directory, int tasks) {
    List<String> numbers = IntStream.rangeClosed(1, tasks).mapToObj(task -> "task " + task).toList();
    if (tasks == 1 || !Files.exists(directory.resolve(ConfigLoader.FILE_NAME))) {
      return numbers;
    }
    return ExperimentDirectory.local(directory, ConfigLoader.inspect(directory)).files().recordedTrials()
        .map(RecordedTrials::conditions)
        .filter(conditions -> conditions.size() >= tasks && !conditions.contains(""))
        .map(conditions -> conditions.subList(0, tasks)) // tasks with a stimulation are the last ones, and may be left out
        .orElse(numbers);
  }
}

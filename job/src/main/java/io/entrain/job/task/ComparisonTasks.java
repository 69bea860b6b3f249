package io.entrain.job.task;

import io.entrain.comparison.ComparedSessions;
import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.SessionBaseline;
import io.entrain.comparison.SessionComparison;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.hdf5.Hdf5File;
import io.entrain.result.provenance.ResultInputs;
import io.entrain.training.experiment.NeuronAttributes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Compares the spikes of a test with each session of a recording.
 *
 * @param directory the data directory of the network
 * @param spikes the file with these spikes
 * @param inputs names the tested weights and the recording
 */
public record ComparisonTasks(
    Path directory, Path spikes, TaskRecording recording, ResultInputs inputs, SessionComparison.Request request, List<Session> sessions)
    implements Subtasks<SessionComparison> {
  /** A session of the recording, and its denoised baseline if it has one. */
  public record Session(String name, int neurons, Optional<SessionBaseline> baseline) {}

  @Override
  public List<String> names() {
    return sessions.stream().map(session -> "comparing (" + SafeText.printable(session.name) + ")").toList();
  }

  @Override
  public double seconds(int task) {
    return SESSION_SECONDS_PER_NEURON * sessions.get(task).neurons;
  }

  @Override
  public Class<SessionComparison> resultType() {
    return SessionComparison.class;
  }

  @Override
  public SessionComparison run(int task, Worker worker) {
    RecordingFile opened = recording.open(worker);
    return compare(task, worker.shared(ComparedSessions.class, List.of(spikes, inputs), () -> {
      try (Hdf5File file = Hdf5File.open(spikes)) {
        if (!ResultInputs.of(file, recording.checksum(), request.fold()).equals(inputs)) {
          throw new DataFileException(spikes, "has changed while the job was running", "run the command again");
        }
      }
      SpikeTrains all = SpikeTrains.read(spikes);
      SpikeTrains model = NeuronAttributes.matched(directory).map(units -> all.ofNeurons(units.neurons())).orElse(all);
      return new ComparedSessions(model, opened.trials(request.fold()), ProgressListener.NONE);
    }));
  }

  /** Runs a task with spikes that were read already. */
  public SessionComparison compare(int task, ComparedSessions compared) {
    return compared.compare(task, request.with(sessions.get(task).baseline));
  }
}

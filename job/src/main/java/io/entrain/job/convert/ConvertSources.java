package io.entrain.job.convert;

import io.entrain.config.ConfigException;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.conversion.RecordingIdentity;
import io.entrain.recordings.session.format.RecordingFormat;
import io.entrain.recordings.session.format.SourceFile;
import io.entrain.recordings.signal.SignalSource;
import io.entrain.request.ConvertRequest;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files or folders that a conversion reads. */
record ConvertSources(ConvertRequest request) {
  /** Whether there is one source and no table. */
  boolean isSingle() {
    return request.sources().size() == 1;
  }

  /** The sessions of the paths. */
  List<SessionSource> sessions() {
    List<SessionSource.Part> parts = request.sources().stream().map(SessionSource.Part::of).toList();
    return isSingle() || request.simultaneous || request.blocks ? List.of(new SessionSource("", parts)) : SessionSource.separate(parts);
  }

  /** Checks all sources before anything is read. {@code target}: the file to write; null: none. */
  void check(List<SourceFile> files, @Nullable Path target) {
    Map<Path, Set<Optional<String>>> datasets = new HashMap<>();
    files.forEach(file -> {
      Path path = file.path();
      RecordingFormat _ = RecordingFormat.of(path);
      if (!datasets.computeIfAbsent(path.toAbsolutePath().normalize(), _ -> new HashSet<>()).add(file.values().dataset())) {
        throw new ConfigException(path + ": is given twice; each source must have other units or other trials");
      }
    });
    if (target != null) {
      OutputCheck.PLAIN.reading(Stream.concat(datasets.keySet().stream(), SignalSource.files(request.signals).stream()).toList())
          .advising("name a new file as the last argument, such as study.h5")
          .require(target, ResultFiles.RECORDING);
    }
    for (SourceFile file : files) {
      if (ConvertedRecording.session(file.path()).isPresent()) {
        requireAlone(file.path(), files.size(), target);
      }
    }
  }

  /** A pattern such as {@code *.h5} also finds the results of earlier conversions, which would be pooled, or replaced as the target. */
  private static void requireAlone(Path converted, int sources, @Nullable Path target) {
    if (sources > 1) {
      throw new ConfigException(converted + ": is converted already; to pool sessions, give the recordings themselves");
    }
    if (target != null && ConvertedRecording.session(target).filter(old -> !RecordingIdentity.isMadeFrom(old, converted)).isPresent()) {
      throw new ConfigException(
          converted + ": is converted already, and " + target + " was made from another file; name a new file as the last argument");
    }
  }
}

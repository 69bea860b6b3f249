package io.entrain.job.convert;

import io.entrain.config.ConfigException;
import io.entrain.conversion.SessionSource;
import io.entrain.files.DataFileException;
import io.entrain.recording.ConvertedRecording;
import io.entrain.session.format.RecordingFormat;
import io.entrain.session.format.SessionFiles;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The recordings to convert.
 *
 * @param paths files or folders, each of which is a session; none if a table lists them
 * @param simultaneous whether all of them are one session instead, on one clock
 * @param table lists the sources of the sessions; null: there is none
 */
public record ConvertSources(List<Path> paths, boolean simultaneous, @Nullable Path table) {
  public ConvertSources {
    paths = List.copyOf(paths);
    if (paths.isEmpty() == (table == null)) {
      throw new ConfigException("give either the recordings or a table of them with `sessions`, and then the file to write");
    } else if (simultaneous && table != null) {
      throw new ConfigException("`simultaneous`: cannot be combined with `sessions`; in that table, give such sources the same session");
    }
  }

  /** Whether there is one source and no table. */
  boolean isSingle() {
    return paths.size() == 1;
  }

  /**
   * Finds the sessions, and checks their sources before anything is read.
   *
   * @param trials the file with trials that the user has given; null: none
   * @param target the file to write; null: none
   */
  List<SessionSource> sessions(@Nullable String trials, @Nullable Path target) {
    if (paths.size() > 1 && !simultaneous && trials != null) {
      throw new ConfigException(
          "`trials` " + trials + ": is one table for " + paths.size() + " sources. If they were recorded together, say so with "
              + "`simultaneous`. If they are separate sessions, list them with their trials in a table for `sessions`");
    }
    List<SessionSource> sessions = table != null
        ? SessionSource.read(table, trials)
        : isSingle() || simultaneous ? List.of(SessionSource.simultaneous(paths, trials)) : SessionSource.separate(paths);
    Set<Path> known = new HashSet<>();
    sessions.stream().flatMap(session -> session.sources().stream()).map(SessionFiles.Source::path).forEach(path -> {
      RecordingFormat _ = RecordingFormat.of(path);
      if (!known.add(path.toAbsolutePath().normalize())) {
        throw new ConfigException(path + ": is given twice; each source must have other units or other trials");
      } else if (!isSingle() && ConvertedRecording.session(path).isPresent()) {
        throw new ConfigException(path + ": is converted already; give the recordings themselves");
      }
    });
    if (target != null && (known.contains(target.toAbsolutePath().normalize()) || mayBeRecording(target))) {
      throw new ConfigException(
          target + ": may be a recording, and is not replaced. The last argument must be the file to write, such as study.h5");
    }
    return sessions;
  }

  /** An empty file is none, because a script may have reserved its name. Nor is a damaged one with the usual name of a result. */
  private boolean mayBeRecording(Path file) {
    if (file.toFile().length() == 0) {
      return false;
    }
    try {
      RecordingFormat _ = RecordingFormat.of(file);
      return ConvertedRecording.session(file).isEmpty();
    } catch (DataFileException _) {
      return !isSingle() || !file.toString().endsWith(".h5");
    }
  }
}

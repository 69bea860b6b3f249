package io.entrain.recordings.session.format;

import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A folder that contains recordings, such as that of a sorter by SpikeInterface, or one with a file for each session. If there are several,
 * the user chooses one.
 */
final class SessionFolder implements RecordingFormat {
  /** Files that are recordings for themselves; others may be parts of one. */
  private static final String FILES = "(?i).*\\.(nwb|mat|npz|h5|hdf5|jld2?)";

  private static final int MAX_DEPTH = 3;
  private static final int MAX_FILES = 1000;
  private static final int MAX_NAMED = 5;

  private final List<RecordingFormat> formats;

  /** {@code formats}: those of what the folder may contain. */
  SessionFolder(List<RecordingFormat> formats) {
    this.formats = formats;
  }

  /** Says how to convert all files that are like this one. */
  static String allOf(Path file) {
    String extension = Files.isDirectory(file) ? "" : file.getFileName().toString().replaceFirst(".*(?=\\.)", "");
    return "convert all of them, as in " + SafeText.shellWord(file.resolveSibling("")) + "/*" + extension
        + ": each is a session, or with --simultaneous a part of one, such as a unit or a probe";
  }

  /** The files and folders in a folder, sorted by name; none if it does not exist. */
  static List<Path> content(Path folder) {
    return Directories.names(folder).stream().map(folder::resolve).toList();
  }

  static List<String> fileNames(Path folder) throws IOException {
    return Directories.names(folder).stream().filter(name -> Files.isRegularFile(folder.resolve(name))).toList();
  }

  @Override
  public String name() {
    return "folder of recordings";
  }

  @Override
  public boolean recognises(Path source) throws IOException {
    return Files.isDirectory(source) && !recordings(source, 0).isEmpty();
  }

  private List<Path> recordings(Path folder, int depth) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path path : content(folder).stream().filter(file -> !file.getFileName().toString().startsWith(".")).limit(MAX_FILES).toList()) {
      if ((Files.isDirectory(path) || path.toString().matches(FILES)) && format(path).isPresent()) {
        found.add(path);
      } else if (Files.isDirectory(path) && depth < MAX_DEPTH) {
        found.addAll(recordings(path, depth + 1));
      }
    }
    return found;
  }

  private Optional<RecordingFormat> format(Path path) throws IOException {
    for (RecordingFormat format : formats) {
      if (format.recognises(path)) {
        return Optional.of(format);
      }
    }
    return Optional.empty();
  }

  @Override
  public Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    List<Path> recordings = recordings(source, 0);
    if (recordings.size() > 1) {
      throw new DataFileException(
          source, "contains several recordings",
          "give one of them: [" + SafeText.list(recordings, MAX_NAMED, Path::toString) + "]. Or " + allOf(recordings.getFirst()));
    }
    Path only = recordings.getFirst();
    log.note("the recording is " + only + ", the only one in the folder");
    return format(only).orElseThrow().read(only, options, log);
  }
}

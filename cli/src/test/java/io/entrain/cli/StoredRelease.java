package io.entrain.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Directories that the releases have stored. */
final class StoredRelease {
  static final Path FOLDER = Path.of("../training/src/test/resources/releases");

  private StoredRelease() {}

  /** Loop, task and digest of the last loops of a data directory, as the files with expected results have them. */
  static List<String> lastLoops(Path directory, int count) throws IOException {
    List<String> rows = Files.readAllLines(directory.resolve("learning-curve.csv"));
    return rows.subList(rows.size() - count, rows.size()).stream()
        .map(row -> row.split(","))
        .map(fields -> String.join(",", fields[0], fields[1], fields[6]))
        .toList();
  }

  static void unpack(Path archive, Path directory) throws IOException {
    try (InputStream file = Files.newInputStream(archive);
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path path = directory.resolve(entry.getName());
        Files.createDirectories(entry.isDirectory() ? path : path.getParent());
        if (!entry.isDirectory()) {
          Files.copy(zip, path);
        }
      }
    }
  }
}

package io.entrain.client;

import io.entrain.cluster.transfer.DirectoryMerge;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.files.AtomicFile;
import io.entrain.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The fingerprints that the files of a local directory had on the cluster at the last transfer. They tell on which side a file has changed
 * since. Without the record, nothing is known.
 */
record TransferRecord(Map<String, String> fingerprints) {
  private static final String FILE = ".transferred.json";

  static TransferRecord read(Path directory) {
    try {
      return Json.readExact(Files.readString(directory.resolve(FILE)), TransferRecord.class);
    } catch (IOException | IllegalArgumentException _) {
      return new TransferRecord(Map.of());
    }
  }

  /** Whether a file has the content that the one of this name had on the cluster. */
  boolean matches(String name, Path file) {
    return fingerprints.containsKey(name) && fingerprints.get(name).equals(FileTree.fingerprint(file));
  }

  /** The record after a transfer of these files. The manifest of a checkpoint stands for its data. */
  TransferRecord after(Collection<String> names, Function<String, Path> paths) {
    Map<String, String> now = new TreeMap<>(fingerprints);
    names.stream().filter(name -> !DirectoryMerge.isCheckpoint(name) || name.endsWith(".json"))
        .forEach(name -> now.put(name, FileTree.fingerprint(paths.apply(name))));
    return new TransferRecord(now);
  }

  /** Stores the record, if the directory can be written. */
  void write(Path directory) {
    if (Files.isWritable(directory)) {
      AtomicFile.writeText(directory.resolve(FILE), Json.exactText(this));
    }
  }
}

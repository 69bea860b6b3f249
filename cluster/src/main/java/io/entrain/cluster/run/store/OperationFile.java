package io.entrain.cluster.run.store;

import io.entrain.cluster.run.operation.Operation;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operations that users have requested, in the file {@code ROOT/.entrain/operations.jsonl}: one line when an operation is accepted and
 * one when it has ended. Another leading node continues with them. If the file cannot be written, operations are carried out all the same.
 */
public final class OperationFile {
  private static final Logger LOG = LoggerFactory.getLogger(OperationFile.class);

  private final Path file;

  /** @param root root directory; must exist */
  public OperationFile(Path root) {
    file = root.toAbsolutePath().resolve(".entrain").resolve("operations.jsonl");
  }

  /** Reads the last {@code limit} operations, the oldest first, and removes the others from the file. Damaged lines are ignored. */
  public List<Operation> load(int limit) {
    SequencedMap<String, Operation> found = new LinkedHashMap<>();
    try {
      List<String> lines = Files.readAllLines(file);
      lines.forEach(line -> read(line, found));
      List<Operation> last = new ArrayList<>(found.values()).subList(Math.max(0, found.size() - limit), found.size());
      if (last.size() < lines.size()) {
        AtomicFile.writeText(file, last.stream().map(OperationFile::text).collect(Collectors.joining()));
      }
      return last;
    } catch (NoSuchFileException _) {
      return List.of();
    } catch (IOException | DataFileException e) {
      LOG.warn("earlier operations are not known, because {} cannot be used: {}", file, e.toString());
      return List.copyOf(found.values());
    }
  }

  /** Appends an operation that is new or has ended. */
  public void append(Operation operation) {
    try {
      Directories.create(Directories.of(file));
      Files.writeString(file, text(operation), StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
    } catch (IOException | DataFileException e) {
      LOG.warn(
          "operation {} will not be known to another leading node, because it cannot be written to {}: {}", operation.id(), file,
          e.toString());
    }
  }

  private static void read(String line, SequencedMap<String, Operation> found) {
    try {
      Operation operation = Json.readExact(line, Operation.class);
      Objects.requireNonNull(operation.run());
      found.put(operation.id(), operation);
    } catch (RuntimeException e) {
      LOG.debug("a damaged line in the file of operations is ignored", e);
    }
  }

  private static String text(Operation operation) {
    return Json.exactText(operation) + "\n";
  }
}

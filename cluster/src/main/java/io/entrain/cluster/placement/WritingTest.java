package io.entrain.cluster.placement;

import io.entrain.cluster.protocol.Failure;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects the answers of nodes to the question whether they can write to a directory. Not thread-safe. */
final class WritingTest {
  private final String directory;
  private final @Nullable Failure failure;
  private final Set<String> missing;
  private final Set<String> writing = new HashSet<>();
  private final Map<String, String> problems = new TreeMap<>();

  /** {@code failure}: why the question is asked; null: as a precaution. */
  WritingTest(String directory, Set<String> asked, @Nullable Failure failure) {
    this.directory = directory;
    this.failure = failure;
    missing = new HashSet<>(asked);
  }

  String directory() {
    return directory;
  }

  Optional<Failure> failure() {
    return Optional.ofNullable(failure);
  }

  /** Adds an answer. {@code problem}: why the node cannot write; empty if it can. */
  void answered(String node, String problem) {
    if (missing.remove(node)) {
      if (problem.isEmpty()) {
        writing.add(node);
      } else {
        problems.put(node, problem);
      }
    }
  }

  boolean isComplete() {
    return missing.isEmpty();
  }

  /** The nodes that can write. */
  Set<String> writing() {
    return writing;
  }

  /** Why the others cannot write. Empty if no node can: it is then not the fault of a node. */
  Map<String, String> problems() {
    return writing.isEmpty() ? Map.of() : problems;
  }
}

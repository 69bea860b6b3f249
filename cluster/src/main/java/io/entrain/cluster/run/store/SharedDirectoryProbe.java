package io.entrain.cluster.run.store;

import io.entrain.cluster.run.FailureKind;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks whether all nodes see the same directory and can write there. One node writes a file with a random name and content, and the
 * others report what they read. This finds directories that only seem to be shared, such as a local disk with the same
 * path on each node, before a run depends on them.
 */
public final class SharedDirectoryProbe {
  private static final Pattern FORM = Pattern.compile("[0-9a-zA-Z]{8,64}");
  private static final int MAX_BYTES = 128;

  private SharedDirectoryProbe() {}

  /**
   * The answer of a node.
   *
   * @param found whether the file exists and has the right content
   * @param problem why the file was not found; empty if it was
   * @param unwritable why the node cannot write to the directory; empty if it can
   */
  public record Reading(String path, boolean found, String problem, String unwritable) {
    /** Why the node cannot use the directory; empty if it can. */
    public Optional<String> obstacle() {
      if (!found) {
        return Optional.of("it does not see the shared directory: " + path + " " + problem);
      }
      return unwritable.isEmpty() ? Optional.empty() : Optional.of("it " + unwritable);
    }
  }

  /**
   * Writes the file.
   *
   * @param root directory to check; must exist
   * @param nonce 8 to 64 letters and digits, new for each check
   * @throws DataFileException if it cannot be written
   */
  public static void write(Path root, String nonce) {
    Path file = file(root, nonce);
    Directories.create(Directories.of(file));
    AtomicFile.writeText(file, nonce + "\n");
  }

  /** Looks for the file on another node, and tests writing. Errors are part of the answer, not exceptions. */
  public static Reading read(Path root, String nonce) {
    String unwritable = writingProblem(root);
    Path file = file(root, nonce);
    try (var stream = Files.newInputStream(file)) {
      byte[] expected = (nonce + "\n").getBytes(StandardCharsets.US_ASCII);
      boolean same = Arrays.equals(stream.readNBytes(MAX_BYTES), expected);
      return new Reading(file.toString(), same, same ? "" : "has different content", unwritable);
    } catch (NoSuchFileException _) {
      return new Reading(file.toString(), false, "does not exist", unwritable);
    } catch (IOException e) {
      return new Reading(file.toString(), false, "cannot be read: " + IoFailures.reason(e), unwritable);
    }
  }

  /**
   * Why this process cannot write to a directory, such as {@code cannot write to /runs: read-only file system}; empty if it can. A full
   * disk is full for all nodes and is no such problem.
   */
  public static String writingProblem(Path directory) {
    try {
      Path file = Files.createTempFile(directory, ".entrain-writing-", ".tmp");
      Files.delete(file);
      return "";
    } catch (IOException e) {
      return FailureKind.of(e) == FailureKind.STORAGE_FULL ? "" : "cannot write to " + directory + ": " + IoFailures.reason(e);
    }
  }

  /**
   * Deletes the file after the check.
   *
   * @throws DataFileException if it cannot be deleted
   */
  public static void remove(Path root, String nonce) {
    Directories.remove(file(root, nonce));
  }

  private static Path file(Path root, String nonce) {
    if (!FORM.matcher(nonce).matches()) {
      throw new IllegalArgumentException("nonce " + SafeText.quoted(nonce) + " must be 8 to 64 letters and digits");
    }
    return root.toAbsolutePath().resolve(".entrain").resolve("probe-" + nonce);
  }
}

package io.entrain.training.output;

import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.Sha256;
import io.entrain.hdf5.Hdf5File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Recognises the files of one kind that Entrain has written. It looks only at their content, so that it also recognises files that were
 * copied, fetched from a cluster, or written by an earlier release.
 */
@FunctionalInterface
public interface FileKind {
  /** Whether a regular file is of this kind. */
  boolean includes(Path file) throws IOException;

  /** Whether there is a regular file of this kind at a path. */
  default boolean isAt(Path file) {
    try {
      return Files.isRegularFile(file) && includes(file);
    } catch (NoSuchFileException _) {
      return false; // another process has just deleted it
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /** Deletes a file if it is of this kind, and returns whether it was. */
  default boolean remove(Path file) {
    boolean own = isAt(file);
    if (own) {
      Directories.remove(file);
    }
    return own;
  }

  /** A file of a network in HDF5, with one of these datasets or attributes of the root. Converted recordings have no digest. */
  static FileKind hdf5(String... names) {
    return file -> isHdf5(file, true, List.of(names));
  }

  /** A converted recording, or the rates that a fit has estimated from one. */
  static FileKind recording(String dataset) {
    return file -> isHdf5(file, false, List.of(dataset));
  }

  /** A table in CSV whose header begins with these columns. */
  static FileKind table(String columns) {
    return beginning(Pattern.quote(columns) + "[,\r\n]");
  }

  /** An object in JSON with these fields. */
  static FileKind json(String... fields) {
    return file -> {
      String head = head(file);
      return head.startsWith("{") && Arrays.stream(fields).allMatch(field -> head.contains('"' + field + '"'));
    };
  }

  /** A file whose first bytes, as characters of ISO 8859-1, match a regular expression. */
  static FileKind beginning(String regex) {
    return file -> Pattern.compile(regex, Pattern.DOTALL).matcher(head(file)).lookingAt();
  }

  /** An archive of NumPy with these arrays. */
  static FileKind npz(String... arrays) {
    return file -> {
      try (ZipFile zip = new ZipFile(file.toFile())) {
        return Arrays.stream(arrays).allMatch(array -> zip.getEntry(array + ".npy") != null);
      } catch (ZipException _) {
        return false;
      }
    };
  }

  /** A short text with one of these {@link Sha256#fingerprint(String) fingerprints}. Once it is edited, it belongs to the user. */
  static FileKind unchanged(String... fingerprints) {
    return file -> List.of(fingerprints).contains(Sha256.fingerprint(head(file).replace("\r", "")));
  }

  private static boolean isHdf5(Path path, boolean ofNetwork, List<String> names) throws IOException {
    String digest = "parameters_digest";
    if (!Hdf5File.isHdf5(path)) {
      return false;
    }
    try (Hdf5File file = Hdf5File.open(path)) {
      return file.hasAttribute("/", digest) && file.header().parametersDigest().isEmpty() != ofNetwork
          && names.stream().anyMatch(name -> file.exists(name) || file.hasAttribute("/", name));
    } catch (DataFileException e) {
      if (e.what().startsWith("format_version")) {
        throw e; // a newer release has written it
      }
      return head(path).contains(digest); // it is damaged, and the command is run to repair it
    }
  }

  private static String head(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(1 << 16), StandardCharsets.ISO_8859_1);
    }
  }
}
